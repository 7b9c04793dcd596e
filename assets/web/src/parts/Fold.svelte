<!-- Something that is there for whoever wants it, and in nobody's way. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    hint?: string;
    open?: boolean;
    children: Snippet;
  }
  let { title, hint = '', open = $bindable(false), children }: Props = $props();
</script>

<details bind:open>
  <summary>
    <ChevronRight />
    <span class="words">
      <h2>{title}</h2>
      {#if hint}<span class="small soft">{hint}</span>{/if}
    </span>
  </summary>
  <div class="stack inside">{@render children()}</div>
</details>

<style>
  details {
    min-width: 0;
    border-block-start: 1px solid var(--line);
  }
  h2 {
    font-size: inherit;
    font-weight: 560;
  }
  summary {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 2.75rem;
    font-weight: 400;
    list-style: none;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  [open] > summary > :global(svg) {
    rotate: 90deg;
  }
  .words {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: var(--s1) var(--s4);
    min-width: 0;
  }
  .inside {
    padding-block: var(--s2) var(--s4);
  }
</style>
