<!-- Rewords one of the person's own questions. Its attempts and notes stay with it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import FormDialog from '../../ui/FormDialog.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { type PracticeQuestion, questionsApi } from '../api/questions.ts';
  import { questionsText as s } from '#messages';
  import { notesOf } from './notes.svelte.ts';

  interface Props {
    question: PracticeQuestion;
    onsaved: (id: string) => void;
    onclose: () => void;
  }
  let { question, onsaved, onclose }: Props = $props();
  const form = new Form();
  let text = $state(untrack(() => question.text));

  async function save(): Promise<void> {
    await notesOf(question.id).save();
    onsaved((await questionsApi.edit(question.id, text)).id);
  }
</script>

<FormDialog
  focus="textarea"
  title={s.edit}
  action={s.save}
  {form}
  checks={{ text: needed(text) }}
  run={save}
  {onclose}
>
  <TextField
    name="text"
    label={s.columns.question}
    rows={3}
    error={form.errors.text}
    bind:value={text}
  />
</FormDialog>
