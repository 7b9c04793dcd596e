<!-- An answer with its commented words highlighted. It has no other text, so that a selection in it
     gives offsets in the answer. -->
<script lang="ts">
  import type { Schemas } from '../../../lib/api/schemas.ts';
  import Paragraphs from '../../review/Paragraphs.svelte';

  let { text, comments }: { text: string; comments: readonly Schemas['CoachComment'][] } = $props();
  let spans = $derived(comments.map(({ from, to }) => ({ from: from ?? 0, to: to ?? 0 })));
</script>

<Paragraphs {text} marks={spans}>
  {#snippet marked(part)}<mark>{part.text}</mark>{/snippet}
</Paragraphs>

<style>
  mark {
    padding-block: 2px;
    background: var(--mark);
    color: inherit;
  }
</style>
