<!-- Chooses words without dragging: the first and then the last, by touch or by keyboard. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import Button from '../../../ui/Button.svelte';
  import { panelText as s } from '#messages';
  import { type Span, wordsOf } from './words.ts';

  let { text, ondone }: { text: string; ondone: (span: Span | null) => void } = $props();
  const uid = $props.id();
  let words = $derived(wordsOf(text));
  let at = $state(0);
  let first = $state<number | null>(null);
  let low = $derived(Math.min(first ?? at, at));
  let high = $derived(Math.max(first ?? at, at));

  onMount(() => move(0));

  function move(to: number): void {
    at = Math.max(0, Math.min(words.length - 1, to));
    document.getElementById(`${uid}-${at}`)?.focus();
  }
  function choose(index: number): void {
    at = index;
    if (first === null) first = index;
    else ondone({ from: words[low]?.from ?? 0, to: words[high]?.to ?? 0 });
  }
  function onkeydown(event: KeyboardEvent): void {
    // The starts of sentences for the first word, and their ends for the last.
    const stops = words.flatMap((word, n) =>
      word.endsSentence ? [first === null ? n + 1 : n] : [],
    );
    const keys: Record<string, () => void> = {
      ArrowLeft: () => move(at - 1),
      ArrowRight: () => move(at + 1),
      ArrowUp: () => move(stops.filter((n) => n < at).at(-1) ?? 0),
      ArrowDown: () => move(stops.find((n) => n > at) ?? words.length),
      Home: () => move(0),
      End: () => move(words.length),
      Enter: () => choose(at),
      ' ': () => choose(at),
      Escape: () => ondone(null),
    };
    if (event.key in keys) event.preventDefault();
    keys[event.key]?.();
  }
</script>

<div class="how">
  <p class="small" id={uid} role="status">
    {first === null ? s.firstWord : s.lastWord}
    <span class="soft keys">{s.wordKeys}</span>
  </p>
  <Button variant="quiet" onclick={() => ondone(null)}>{s.cancel}</Button>
</div>
<div
  class="words"
  role="listbox"
  aria-multiselectable="true"
  aria-label={s.chooseWords}
  aria-describedby={uid}
>
  {#each words as word, index (index)}
    <span
      id="{uid}-{index}"
      role="option"
      aria-selected={first !== null && index >= low && index <= high}
      tabindex={index === at ? 0 : -1}
      onclick={() => choose(index)}
      {onkeydown}
    >
      {word.text}
    </span>
  {/each}
</div>

<style>
  .how {
    position: sticky;
    inset-block-start: 0;
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2);
    background: var(--paper);
  }
  .how p {
    flex: 1;
  }
  .words {
    display: flex;
    flex-wrap: wrap;
    font-size: 1rem;
    overflow-wrap: anywhere;
  }
  .words span {
    min-width: 1.5rem;
    padding-inline: 0.15em;
    outline-offset: -2px;
    line-height: var(--target);
    text-align: center;
    cursor: pointer;
    scroll-margin-block: 3rem;
  }
  .words span:hover,
  [aria-selected='true'] {
    background: var(--mark);
  }
  @media (pointer: coarse) {
    .keys {
      display: none;
    }
  }
</style>
