<!-- Edits the answer that a person keeps for a question. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import FormDialog from '../../ui/FormDialog.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { questionsText as s } from '#messages';

  interface Props {
    initial: string;
    save: (text: string) => Promise<void>;
    onclose: () => void;
  }
  let { initial, save, onclose }: Props = $props();
  const form = new Form();
  let text = $state(untrack(() => initial));
</script>

<FormDialog
  wide
  focus="textarea"
  title={s.kept.editTitle}
  action={s.save}
  {form}
  checks={{ text: needed(text) }}
  run={() => save(text)}
  {onclose}
>
  <TextField
    name="text"
    label={s.kept.title}
    about={s.kept.editAbout}
    rows={12}
    error={form.errors.text}
    bind:value={text}
  />
</FormDialog>
