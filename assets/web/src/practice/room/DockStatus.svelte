<!-- The dock's one line about what needs attention now. It takes no room otherwise. -->
<script lang="ts">
  import { practiceText as s, speech, t } from '#messages';
  import { aloud } from './aloud.svelte.ts';
  import type { Answering } from './answering.svelte.ts';
  import type { Flow } from './flow.svelte.ts';

  interface Props {
    flow: Flow;
    answering: Answering;
    warning: 'soon' | 'over' | null;
    onundo: () => void;
  }
  let { flow, answering, warning, onundo }: Props = $props();
  // A shorter delay of the transcript is normal.
  const BEHIND_S = 4;

  let { room, listening, dictation, conversation, countdown } = $derived(answering);
  let problem = $derived(answering.problem || room.refusal || flow.problem);
  let caution = $derived.by(() => {
    const { cause } = answering.delay;
    if (cause) return `${s.delay[cause]} ${outlook()}`;
    // A person who is thinking is meant to be silent.
    if (listening.trouble && !(listening.isQuiet && conversation.isWaiting))
      return listening.trouble;
    if (!room.draftKept) return t.room.draftLost;
    if (warning && !dictation.waits && !room.sending) return s.time[warning];
    return answering.voiceOn && aloud.problem === 'failed' ? s.voice.failedNow : '';
  });
  let note = $derived.by(() => {
    if (countdown !== null) return s.movingOn;
    if (caution || room.sending) return '';
    if (listening.phase === 'asking') return speech.asking;
    if (listening.phase === 'finishing') return dictation.waits ? speech.waits : speech.finishing;
    if (listening.behind >= BEHIND_S) return speech.behind({ seconds: listening.behind });
    return dictation.offers && !conversation.isWaiting ? speech.finished : '';
  });

  function outlook(): string {
    if (room.sending && room.draftKept) return s.delay.saved;
    return room.sending || dictation.waits ? s.delay.unsaved : s.delay.other;
  }

  function undo(): void {
    conversation.undo();
    onundo();
  }
</script>

<div
  class="status"
  class:shown={problem || caution || note || conversation.reply || conversation.canUndo}
>
  <p class="reply">
    <span role="status" data-reply>{conversation.reply}</span>
    {#if conversation.canUndo && !answering.isBusy}
      <button type="button" onclick={undo}>{s.undoRestart}</button>
    {/if}
  </p>
  <p class="problem" id="answer-problem" role="alert">{problem}</p>
  <p class="caution" role="status" data-trouble>{caution}</p>
  <p class="soft">
    <span role="status">{note}</span>
    {#if countdown !== null}<strong class="number" data-countdown>{countdown}</strong>{/if}
    {#if dictation.waits}
      <button type="button" onclick={() => dictation.withoutRest()}>{speech.withoutRest}</button>
    {/if}
  </p>
</div>

<style>
  .shown {
    margin-block-end: var(--s3);
    padding-block-end: var(--s3);
    border-block-end: 1px solid var(--line);
  }
  p {
    max-width: none;
  }
  .reply {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    column-gap: var(--s4);
  }
  .reply span {
    font-size: 1rem;
    font-weight: 530;
  }
  .problem {
    color: var(--bad);
    font-weight: 530;
  }
  .caution {
    color: var(--warn);
    font-weight: 530;
  }
  strong {
    display: inline-grid;
    place-items: center;
    width: 1.75rem;
    height: 1.75rem;
    margin-inline-start: var(--s1);
    border-radius: 50%;
    background: var(--accent-soft);
    color: var(--accent-strong);
  }
  button {
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    text-decoration: underline;
    cursor: pointer;
  }
</style>
