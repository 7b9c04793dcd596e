<!-- A quiet, folded section. Its content is created when it is opened. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Snippet } from 'svelte';

  interface Props {
    title: string;
    open?: boolean;
    children: Snippet;
  }
  let { title, open = $bindable(false), children }: Props = $props();
</script>

<details bind:open>
  <summary><ChevronRight />{title}</summary>
  {#if open}<div class="stack">{@render children()}</div>{/if}
</details>

<style>
  details {
    min-width: 0;
    border-block-start: 1px solid var(--line);
  }
  summary {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 2.75rem;
    color: var(--ink-soft);
    font-weight: 400;
    list-style: none;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  summary:hover {
    color: var(--ink);
  }
  [open] > summary > :global(svg) {
    rotate: 90deg;
  }
  div {
    padding-block: var(--s2) var(--s4);
  }
</style>
