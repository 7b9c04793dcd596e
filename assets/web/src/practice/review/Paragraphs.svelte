<!-- An answer in paragraphs, cut at the edges of its marks. It adds and drops no character, so a
     selection in it gives offsets in the answer. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { type Highlight, markedParagraphs, type Segment } from './marks.ts';

  interface Props {
    text: string;
    marks: readonly Highlight[];
    marked: Snippet<[Segment]>;
  }
  let { text, marks, marked }: Props = $props();
</script>

{#snippet words(parts: Segment[])}
  {#each parts as part (part.from)}
    {#if part.tone === 'plain'}{part.text}{:else}{@render marked(part)}{/if}
  {/each}
{/snippet}

<div data-paragraphs>
  {#each markedParagraphs(text, marks) as { parts, gap }, index (index)}
    <p dir="auto">{@render words(parts)}<span>{gap}</span></p>
  {/each}
</div>

<style>
  p {
    position: relative;
    max-width: 43.5rem;
    font-size: 1rem;
    line-height: 1.7;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  p + p {
    margin-block-start: 0.875rem;
  }
  span {
    white-space: normal;
  }
</style>
