<!-- What a candidate had typed and not sent when the interview ended. -->
<script lang="ts">
  import CopyText from '../../parts/CopyText.svelte';
  import Notice from '../../parts/Notice.svelte';
  import type { Room } from '../../room/room.svelte.ts';
  import { visit } from '#messages';

  let { room }: { room: Room } = $props();
  let unsent = $derived(room.unsent);
</script>

{#if unsent.length > 0}
  <div class="stack" data-unsent>
    <Notice kind="warn" text={visit.after.unsent({ count: unsent.length })} />
    {#each unsent as { question, text } (question.question_id)}
      <CopyText label={question.text} value={text} rows={4} />
    {/each}
  </div>
{/if}
