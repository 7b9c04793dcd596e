<!-- An answer with its commented words highlighted. It has no other text, so that a selection in it
     gives offsets in the answer. -->
<script lang="ts">
  import type { Schemas } from '../../../lib/api/schemas.ts';
  import { segments } from '../../review/marks.ts';

  let { text, comments }: { text: string; comments: readonly Schemas['CoachComment'][] } = $props();
  let spans = $derived(comments.map(({ from, to }) => ({ from: from ?? 0, to: to ?? 0 })));
</script>

<p data-commented>
  {#each segments(text, spans) as part (part.from)}
    {#if part.tone === 'plain'}{part.text}{:else}<mark>{part.text}</mark>{/if}
  {/each}
</p>

<style>
  p {
    font-size: 1rem;
    line-height: 1.7;
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
  mark {
    padding-block: 2px;
    background: var(--mark);
    color: inherit;
  }
</style>
