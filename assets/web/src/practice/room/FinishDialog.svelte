<!-- Confirms finishing a practice that has questions left, which cannot be undone. -->
<script lang="ts">
  import Modal from '../../parts/Modal.svelte';
  import { practiceText as s } from '#messages';
  import type { Answering } from './answering.svelte.ts';

  let { answering }: { answering: Answering } = $props();

  let open = $state(false);
  let room = $derived(answering.room);
  let hasDraft = $derived(answering.text.trim() !== '');
  let unanswered = $derived(
    room.left.filter(({ question_id }) => !hasDraft || question_id !== room.question?.question_id),
  );

  export function ask(): void {
    answering.pause();
    if (unanswered.length > 0 || hasDraft) open = true;
    else finish();
  }

  function finish(): void {
    open = false;
    void answering.finish();
  }
</script>

<Modal bind:open title={s.finishTitle}>
  {#if hasDraft}<p>{s.includesDraft}</p>{/if}
  {#if unanswered.length > 0}<p>{s.unanswered({ count: unanswered.length })}</p>{/if}
  {#snippet acts()}
    <button class="button" type="button" onclick={() => (open = false)}>{s.keepGoing}</button>
    <button class="button primary" type="button" onclick={finish}>{s.finish}</button>
  {/snippet}
</Modal>
