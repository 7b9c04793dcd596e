<!-- The box for a person's own questions, with the limits of one request. -->
<script lang="ts">
  import { startText as s } from '#messages';
  import type { Form } from '../../parts/form.svelte.ts';
  import PastedQuestions from '../../shared/questions/PastedQuestions.svelte';

  interface Props {
    form: Form;
    name: string;
    about?: string;
    text: string;
  }
  let { form, name, about = '', text = $bindable() }: Props = $props();

  const QUESTIONS_MAX = 50;
  let box = $state<PastedQuestions>();

  // Null if the field shows why there are no questions to send.
  export async function read(): Promise<string[] | null> {
    const list = await box?.read();
    if (!list) return null;

    const texts = list.questions.map((question) => question.text);
    if (texts.length > 0 && texts.length <= QUESTIONS_MAX) return texts;

    form.errors[name] = texts.length > 0 ? s.ownTooMany({ max: QUESTIONS_MAX }) : s.ownNeeded;
    document.getElementsByName(name)[0]?.focus();
    return null;
  }
</script>

<PastedQuestions
  bind:this={box}
  {name}
  {about}
  label={s.ownLabel}
  error={form.errors[name]}
  bind:text
/>
