<!-- The quotes of one competency on the reader's own scorecard. -->
<script lang="ts">
  import type { ScorecardQuote } from '../../shared/quotes/api.ts';
  import Quote from '../../shared/quotes/Quote.svelte';
  import type { Sheet } from '../../rating/card.svelte.ts';
  import { quoteText as s } from '#messages';
  import Confirm from '../../ui/Confirm.svelte';

  interface Props {
    sheet: Sheet;
    competency: string;
    onopen: ((quote: ScorecardQuote) => void) | undefined;
  }
  let { sheet, competency, onopen }: Props = $props();
  let list = $state<HTMLElement>();
  let quotes = $derived(sheet.quotes.filter((quote) => quote.competency === competency));

  // The words from before a correction cannot be quoted again.
  let corrected = $state.raw<ScorecardQuote | null>(null);

  function onremove(quote: ScorecardQuote): void {
    // The button that has the focus is about to go.
    list?.focus();
    if (quote.status === 'corrected') corrected = quote;
    else void sheet.removeQuote(quote);
  }
</script>

<div bind:this={list} tabindex="-1">
  {#each quotes as quote (quote.id)}
    <Quote {quote} {...onopen && { onopen }} {...sheet.writable && { onremove }} />
  {/each}
</div>
{#if corrected}
  {const quote = $derived(corrected)}
  <Confirm
    danger
    title={s.remove}
    text={s.removeCorrected}
    action={s.remove}
    run={() => sheet.removeQuote(quote)}
    onclose={() => (corrected = null)}
  />
{/if}

<style>
  div {
    outline: none;
  }
  div > :global(*) {
    margin-block: 0.375rem;
  }
</style>
