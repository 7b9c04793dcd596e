<!-- One thing that was said or noted, with its time and a way into the evidence. -->
<script lang="ts">
  import type { Time } from '../api/types.ts';
  import { clock } from '../formats.ts';
  import type { Line } from '../room/fold.ts';
  import Said from '../speech/live/Said.svelte';
  import { rating as s } from '#messages';
  import type { Sheet } from './card.svelte.ts';
  import type { Item } from './notes.ts';
  import { passageOf } from '../interview/rating/passage.ts';

  interface Props {
    kind: Item['kind'];
    // What it is, or whose.
    label: string;
    at: Time | null;
    text: string;
    // The scorecard that quotes go to, if the reader has one open.
    sheet: Sheet | undefined;
    lines?: readonly Line[];
    // For one's own spoken words, while the interview runs.
    correct?: ((seq: number, text: string) => string) | undefined;
  }
  let { kind, label, at, text, sheet, lines = [], correct }: Props = $props();
  let used = $derived(kind === 'note' ? sheet?.hasNote(text, at) : sheet?.hasQuote({ text, lines }));
  // A screen reader must not talk into the interview: neither with what everybody has just heard nor
  // with a note by somebody else.
  let isQuiet = $derived(kind === 'said' || kind === 'note');

  function quote(): void {
    if (kind === 'note') sheet?.quoteNote(text, at);
    else void sheet?.addQuotes(sheet.aim, [passageOf(lines)]);
  }
</script>

<div class="entry {kind}" data-line={lines[0]?.seq} aria-live={isQuiet ? 'off' : undefined}>
  <Said {label} {at} {text} {lines} {correct}>
    <!-- A question is no evidence. -->
    {#if sheet?.quotable && kind !== 'question'}
      <button
        class="button quiet"
        type="button"
        aria-disabled={used}
        onclick={() => !used && quote()}
        >{used ? s.quoted : s.quote}<span class="hidden-text"
          >{at ? ` ${label} ${clock(at)}` : ` ${label}`}</span
        ></button
      >
    {/if}
  </Said>
</div>

<style>
  .entry {
    position: relative;
    padding-inline-start: var(--s4);
    border-inline-start: 3px solid var(--line);
  }
  .answer,
  .said {
    border-color: var(--accent);
  }
  .note {
    border-inline-start-style: dashed;
    border-color: var(--edge);
  }
  .question :global(.words) {
    font-weight: 560;
  }
</style>
