<!-- Skips the question. That cannot be undone, so it asks first if an answer has been begun. -->
<script lang="ts">
  import Modal from '../../parts/Modal.svelte';
  import { words } from '../../report/spans.ts';
  import { practiceText as s } from '#messages';
  import type { Answering } from './answering.svelte.ts';
  import QuietButton from './QuietButton.svelte';

  // `isInMenu` leaves out the button, and the menu calls `ask`.
  let { answering, isInMenu = false }: { answering: Answering; isInMenu?: boolean } = $props();
  // Fewer words are something like "I do not know", so skipping needs no confirmation.
  const WORDS_WORTH_KEEPING = 10;

  let open = $state(false);
  let busy = $derived(answering.isBusy);

  export function ask(): void {
    if (busy) return;
    if (words(answering.text) < WORDS_WORTH_KEEPING) return answering.skip();
    answering.pause();
    open = true;
  }

  function skip(): void {
    open = false;
    answering.skip();
  }
</script>

{#if !isInMenu}<QuietButton label={s.skip} aria-disabled={busy} onclick={ask} />{/if}
<Modal bind:open title={s.skipTitle}>
  <p>{s.skipAbout}</p>
  {#snippet acts()}
    <button class="button" type="button" onclick={() => (open = false)}>{s.keepAnswering}</button>
    <button class="button primary" type="button" onclick={skip}>{s.skipAnyway}</button>
  {/snippet}
</Modal>
