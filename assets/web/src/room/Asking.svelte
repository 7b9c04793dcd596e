<!-- Questions of an interviewer's own and every planned one, and in private what should not be asked in
     them. It is a hint on the wording and holds nothing back. -->
<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte';
  import { api } from '../api/routes.ts';
  import type { Concerns, Question } from '../api/types.ts';
  import type { Slot } from '../lib/storage.ts';
  import Askable from '../rating/Askable.svelte';
  import { staffText, t } from '#messages';
  import type { Room } from './room.svelte.ts';

  interface Props {
    room: Room;
    // Keeps the unasked question over a reload.
    draft: Slot<string>;
    // Planned and not asked yet.
    planned: readonly Question[];
    // What a planned question asks for, and who looks at that.
    about: (question: Question) => string;
    // Texts that were asked or are on their way.
    sent: ReadonlySet<string>;
    // A question was asked, and there is no hint on it to read.
    onasked: () => void;
  }
  let { room, draft: kept, planned, about, sent, onasked }: Props = $props();
  const uid = $props.id();
  // After a pause this long somebody has stopped to think; each key for itself would cost too much.
  const PAUSE_MS = 400;

  let box = $state<HTMLTextAreaElement>();
  let list = $state<HTMLElement>();
  let text = $state(untrack(() => kept.read() ?? ''));
  let error = $state('');
  let told = $state.raw<Concerns | null>(null);
  // The question that `told` is about is no draft any more.
  let asked = $state(false);
  let timer: ReturnType<typeof setTimeout> | undefined;
  // Only what was asked for last is shown.
  let wanted = 0;

  $effect(() => void kept.write(text || null));
  onDestroy(() => {
    wanted += 1;
    clearTimeout(timer);
  });

  async function check(draft: string, isAsked: boolean): Promise<void> {
    clearTimeout(timer);
    const mine = (wanted += 1);
    // Without an answer there is no hint: it must never stand in the way of asking.
    const found = draft === '' ? null : await api.checkQuestion(room.id, draft).catch(() => null);
    if (mine !== wanted) return;
    told = found;
    asked = isAsked;
    if (isAsked && !found?.concerns.length && text === '') onasked();
  }
  function type(value: string): void {
    [text, error] = [value, ''];
    clearTimeout(timer);
    timer = setTimeout(() => void check(value.trim(), false), PAUSE_MS);
  }
  function ask(question: string): void {
    error = room.ask(question);
    if (error === '') void check(question, true);
    // Its button goes as soon as the question is asked.
    list?.focus();
  }
  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    const question = text.trim();
    error = question === '' ? staffText.asking.empty : room.ask(question);
    if (error === '') {
      text = '';
      void check(question, true);
    }
    await tick();
    box?.focus();
  }
  function keys(event: KeyboardEvent): void {
    if (event.key === 'Enter' && (event.ctrlKey || event.metaKey)) {
      event.preventDefault();
      box?.form?.requestSubmit();
    }
  }
</script>

<section class="stack" aria-label={staffText.asking.title}>
  <form class="stack tight" onsubmit={submit} novalidate>
    <label for="question-{uid}">{staffText.asking.label}</label>
    <textarea
      bind:this={box}
      class="input"
      id="question-{uid}"
      name="question"
      rows="2"
      aria-describedby="concerns-{uid}{error ? ` error-${uid}` : ''}"
      aria-invalid={error ? 'true' : undefined}
      value={text}
      oninput={(event) => type(event.currentTarget.value)}
      onkeydown={keys}></textarea>
    {#if error}<p class="bad small" id="error-{uid}" role="alert">{error}</p>{/if}
    <!-- Below the buttons, so that nothing moves under the hands. -->
    <div class="row">
      <button class="button" type="submit" aria-keyshortcuts="Control+Enter">{staffText.asking.ask}</button>
    </div>
    <div id="concerns-{uid}" aria-live="polite" data-concerns={asked ? 'asked' : 'draft'}>
      {#if told && told.concerns.length > 0}
        <div class="flag stack tight">
          <p><strong>{asked ? staffText.asking.wasAsked : staffText.asking.before}</strong></p>
          <ul class="stack tight">
            {#each told.concerns as one (`${one.rule} ${one.from}`)}
              <li data-rule={one.rule}>
                <p>{t.quoted({ text: one.text })} <span class="small">{one.why}</span></p>
                <p class="small"><span class="soft">{staffText.interviewer.instead}</span> {one.instead}</p>
              </li>
            {/each}
          </ul>
          <p class="small soft">{told.about}</p>
        </div>
      {/if}
    </div>
  </form>
  {#if planned.length > 0}
    <h3 id="planned-{uid}" tabindex="-1" bind:this={list}>{staffText.asking.planned}</h3>
    <ul class="stack" aria-labelledby="planned-{uid}">
      {#each planned as question (question.question_id)}
        <Askable
          text={question.text}
          about={about(question)}
          asked={sent.has(question.text)}
          onask={ask}
        />
      {/each}
    </ul>
  {/if}
</section>

<style>
  label {
    font-weight: 560;
  }
  h3:focus {
    outline: none;
  }
  .bad {
    color: var(--bad);
    font-weight: 530;
  }
  .flag {
    padding: 0.75rem 1rem;
    margin-block-start: var(--s2);
    border-inline-start: 3px solid var(--warn);
    border-radius: 0 0.5rem 0.5rem 0;
    background: var(--warn-soft);
  }
</style>
