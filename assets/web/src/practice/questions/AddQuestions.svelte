<!-- Saves questions that the person types or pastes. -->
<script lang="ts">
  import { Draft } from '../../lib/draft.svelte.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import Checkbox from '../../ui/Checkbox.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { type PracticeQuestion, type Preparation, questionsApi } from '../api/questions.ts';
  import OwnQuestionsField from '../start/OwnQuestionsField.svelte';
  import { questionsText as s } from '#messages';

  interface Props {
    job: Preparation['job'];
    onadded: (questions: PracticeQuestion[]) => void;
    onclose: () => void;
  }
  let { job, onadded, onclose }: Props = $props();
  const form = new Form();
  const draft = new Draft('own-questions');
  let field = $state<OwnQuestionsField>();
  let addsToJob = $state(true);

  async function add(): Promise<void> {
    const texts = await field?.read();
    if (!texts) return;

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
  checks={{}}
  run={add}
  {onclose}
>
  <OwnQuestionsField bind:this={field} {form} name="texts" bind:text={draft.text} />
  {#if job}<Checkbox label={s.alsoToJob({ job: job.title })} bind:checked={addsToJob} />{/if}
</FormDialog>
