<!-- Starts a practice with questions that the person types or pastes. -->
<script lang="ts">
  import { Draft } from '../../lib/draft.svelte.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import { go } from '../../router.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import { questionsApi } from '../api/questions.ts';
  import { startText as s } from '#messages';
  import { type StyleChoice, STYLES } from './style.svelte.ts';
  import OwnQuestionsField from './OwnQuestionsField.svelte';

  let { style }: { style: StyleChoice } = $props();
  const form = new Form();
  const draft = new Draft('own-questions');
  let field = $state<OwnQuestionsField>();

  async function start(): Promise<void> {
    const questions = await field?.read();
    if (!questions) return;

    const { id } = await questionsApi.practise({ style: style.value, questions });
    draft.text = '';
    go(`/rooms/${id}`);
  }
</script>

<form class="stack" novalidate onsubmit={(event) => form.submit(event, {}, start)}>
  <FormTrouble {form} />
  <OwnQuestionsField
    bind:this={field}
    {form}
    name="questions"
    about={s.ownAbout}
    bind:text={draft.text}
  />
  <div class="row apart">
    <Segmented label={s.style} options={STYLES} bind:value={style.value} />
    <Button submit variant="primary" busy={form.busy}>{s.ownStart}</Button>
  </div>
  <p class="small soft">{style.about}</p>
</form>
