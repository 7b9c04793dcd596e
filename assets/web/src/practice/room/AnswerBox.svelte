<!-- The answer as plain text that grows with its words. Words that are still being transcribed
     follow in grey. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { practiceText as s } from '#messages';
  import type { Answering } from './answering.svelte.ts';

  let { answering, fromMemory }: { answering: Answering; fromMemory: boolean } = $props();
  // A key that follows the starting text this soon was meant for an empty box.
  const REACTION_MS = 300;

  let shownAt = 0;
  let box = $state<HTMLTextAreaElement>();
  let end = $state<HTMLElement>();
  let draft = $derived(answering.room.draft);
  let { startingText } = $derived(answering);
  let placeholder = $derived.by(() => {
    if (answering.text !== '') return '';
    if (answering.isReading) return answering.interviewer?.reply ? '' : s.placeholderReading;
    if (answering.listening.phase === 'listening') return s.placeholderListening;
    if (fromMemory) return s.placeholderMemory;
    return answering.listening.available ? s.placeholderSpeech : s.placeholder;
  });

  export function focus(): void {
    box?.focus({ preventScroll: true });
  }

  // New words are appended and scrolled into view, unless the person is editing earlier ones.
  $effect.pre(() => {
    if (!box || answering.text === '') return;
    const { selectionStart, selectionEnd, value } = box;
    const isEditing = document.activeElement === box && selectionStart < value.length;
    const isAppended = draft !== value && draft.startsWith(value);
    void tick().then(() => {
      if (!isEditing) end?.scrollIntoView({ block: 'nearest' });
      else if (isAppended) box?.setSelectionRange(selectionStart, selectionEnd);
    });
  });

  $effect(() => {
    if (startingText) shownAt = performance.now();
  });

  function dropIfUnseen(): void {
    if (box && startingText && performance.now() - shownAt < REACTION_MS) box.value = '';
  }

  function submitOnShortcut(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.isComposing) return;
    const submits = event.ctrlKey || event.metaKey;
    if (submits || answering.conversation?.enter()) event.preventDefault();
    if (submits) void answering.submit();
  }
</script>

<div class="box">
  <!-- An invisible copy of the draft sets the height and positions the grey words. -->
  <div class="copy" aria-hidden="true">
    <span class="draft">{startingText || draft}</span><span data-coming>
      {answering.text.slice(draft.length)}
    </span><span bind:this={end}>&ZeroWidthSpace;</span>
  </div>
  <textarea
    bind:this={box}
    name="answer"
    aria-label={s.answer}
    aria-describedby={startingText ? 'starting-text answer-problem' : 'answer-problem'}
    aria-invalid={answering.problem ? 'true' : undefined}
    {placeholder}
    readonly={answering.room.sending}
    value={startingText || draft}
    onbeforeinput={dropIfUnseen}
    oninput={(event) => answering.type(event.currentTarget.value)}
    onkeydown={submitOnShortcut}></textarea>
</div>

<style>
  .box {
    display: grid;
    flex: 1;
    grid-template-columns: minmax(0, 1fr);
    min-height: 6rem;
    margin-block-start: var(--s3);
    font-size: 1.125rem;
    line-height: 1.7;
  }
  .copy,
  textarea {
    grid-area: 1 / 1;
    white-space: pre-wrap;
    overflow-wrap: break-word;
  }
  .copy {
    color: var(--ink-soft);
  }
  .draft {
    visibility: hidden;
  }
  /* The caret shows the focus. */
  textarea {
    width: 100%;
    margin: 0;
    padding: 0;
    overflow: hidden;
    border: 0;
    border-radius: 0;
    outline: none;
    background: none;
    caret-color: var(--accent);
    resize: none;
  }
  textarea::placeholder {
    color: var(--ink-soft);
    opacity: 1;
  }
</style>
