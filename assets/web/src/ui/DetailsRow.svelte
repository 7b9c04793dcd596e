<!-- An entry of a list that opens to show its details. They are always printed. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';
  import type { HTMLLiAttributes } from 'svelte/elements';

  interface Props extends HTMLLiAttributes {
    title: string;
    // Where it differs from the page's.
    titleLanguage?: string;
    note?: string;
    badge?: Snippet;
    children: Snippet;
  }
  let { title, titleLanguage, note, badge, children, ...attributes }: Props = $props();
</script>

<li {...attributes}>
  <details class="on-paper">
    <summary>
      <ChevronRight />
      <span class="text">
        <span class="title" lang={titleLanguage}>{title} {@render badge?.()}</span>
        {#if note}<span class="small soft number">{note}</span>{/if}
      </span>
    </summary>
    <div class="stack">{@render children()}</div>
  </details>
</li>

<style>
  li:not(:first-child) {
    border-block-start: 1px solid var(--line);
  }
  summary {
    display: flex;
    gap: var(--s2);
    padding-block: 0.6875rem;
    font-weight: 400;
    list-style: none;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  summary > :global(svg) {
    height: 1.5em;
    color: var(--ink-soft);
  }
  [open] > summary > :global(svg) {
    rotate: 90deg;
  }
  summary:hover .title {
    color: var(--accent);
  }
  .text {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    align-items: baseline;
    column-gap: var(--s6);
    overflow-wrap: anywhere;
  }
  .title {
    flex: 1 1 18rem;
  }
  div {
    padding-block: var(--s1) var(--s4);
    padding-inline-start: clamp(0rem, 10vw - 2rem, 1.5rem);
  }
</style>
