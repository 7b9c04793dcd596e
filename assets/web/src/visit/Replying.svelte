<!-- The candidate's place in a live interview: what was asked last, and a field for whoever answers in
     writing. People ask the questions here, so that there is nothing to choose and nothing to end. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { Room } from '../room/room.svelte.ts';
  import { t, visit } from '#messages';

  let { room }: { room: Room } = $props();
  const s = visit.reply;
  const uid = $props.id();

  let box = $state<HTMLTextAreaElement>();
  let heading = $state<HTMLElement>();
  let error = $state('');
  // Whoever has answered in writing goes on with it; for others a keyboard would hide the question.
  let writes = false;
  let newest = $derived(
    room.view.questions
      .filter((one) => one.asked_seq !== null)
      .sort((a, b) => (a.asked_seq ?? 0) - (b.asked_seq ?? 0))
      .at(-1),
  );
  // Asked while somebody was still writing on the one before.
  let meanwhile = $derived(
    room.question && newest?.question_id !== room.question.question_id ? newest : undefined,
  );

  $effect(() => {
    void room.question?.question_id;
    if (writes) void tick().then(() => (box ?? heading)?.focus());
  });

  let isTyping = $derived(room.view.state === 'live' && room.draft.trim() !== '' && !room.sending);
  $effect(() => (isTyping ? room.tellTyping() : undefined));

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    error = room.submit();
    writes = error === '';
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

<section class="stack" aria-labelledby="question-{uid}">
  <h2 id="question-{uid}" tabindex="-1" bind:this={heading}>
    {room.question?.text ?? (newest ? s.wait : s.first)}
  </h2>
  {#if room.question}
    <form class="stack tight" onsubmit={submit} novalidate>
      <label for="answer-{uid}">{t.room.answerLabel}</label>
      <p class="small soft" id="about-{uid}">{s.about}</p>
      <textarea
        bind:this={box}
        class="input"
        id="answer-{uid}"
        name="answer"
        rows="6"
        aria-describedby="about-{uid}{error ? ` error-${uid}` : ''}"
        aria-invalid={error ? 'true' : undefined}
        readonly={room.sending}
        value={room.draft}
        oninput={(event) => ((error = ''), room.type(event.currentTarget.value))}
        onkeydown={keys}></textarea>
      {#if error}<p class="bad small" id="error-{uid}" role="alert">{error}</p>{/if}
      {#if !room.draftKept}<p class="small">{s.keepOpen}</p>{/if}
      {#if room.sending && room.link.state !== 'open'}
        <p class="small" role="status">{t.room.queued}</p>
      {/if}
      <div>
        <button
          class="button primary"
          type="submit"
          aria-disabled={room.sending}
          aria-keyshortcuts="Control+Enter">{room.sending ? s.sending : s.send}</button
        >
      </div>
    </form>
  {/if}
  {#if meanwhile}
    <div class="meanwhile row apart">
      <p><strong>{s.meanwhile}</strong> {meanwhile.text}</p>
      <button class="button" type="button" onclick={() => room.turn()}>{s.turn}</button>
    </div>
  {/if}
</section>

<style>
  h2 {
    font-size: 1.125rem;
    line-height: 1.35;
    text-wrap: pretty;
    overflow-wrap: anywhere;
  }
  h2:focus {
    outline: none;
  }
  label {
    font-weight: 560;
  }
  .bad {
    color: var(--bad);
    font-weight: 530;
  }
  .meanwhile {
    padding: 0.75rem 1rem;
    border-radius: var(--round);
    background: var(--accent-soft);
  }
  .meanwhile p {
    flex: 1 1 14rem;
  }
</style>
