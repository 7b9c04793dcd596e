<!-- Saves questions that the person types or pastes. -->
<script lang="ts">
  import { Draft } from '../../lib/draft.svelte.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import Checkbox from '../../ui/Checkbox.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { type PracticeQuestion, type Preparation, questionsApi } from '../api/questions.ts';
  import { checkQuestions, typedQuestions } from '../start/typedQuestions.ts';
  import { questionsText as s, startText } from '#messages';

  interface Props {
    job: Preparation['job'];
    onadded: (questions: PracticeQuestion[]) => void;
    onclose: () => void;
  }
  let { job, onadded, onclose }: Props = $props();
  const form = new Form();
  const draft = new Draft('own-questions');
  let texts = $derived(typedQuestions(draft.text));
  let addsToJob = $state(true);

  async function add(): Promise<void> {
    const { items } = await questionsApi.add(texts, addsToJob ? job?.id : undefined);
    draft.text = '';
    toast.show(s.added({ count: items.length }));
    onadded(items);
  }
</script>

<FormDialog
  focus="textarea"
  title={s.addTitle}
  action={s.addAction}
  {form}
  checks={{ texts: checkQuestions(texts) }}
  run={add}
  {onclose}
>
  <TextField
    name="texts"
    label={startText.ownLabel}
    rows={5}
    error={form.errors.texts}
    bind:value={draft.text}
  />
  {#if job}<Checkbox label={s.alsoToJob({ job: job.title })} bind:checked={addsToJob} />{/if}
</FormDialog>
