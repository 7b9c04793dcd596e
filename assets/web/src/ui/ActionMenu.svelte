<!-- The rare actions of a page or a row, behind an ellipsis. -->
<script lang="ts" module>
  export type Action = { label: string; href: string } | { label: string; run: () => void };
</script>

<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Menu from '../parts/Menu.svelte';

  let { name, actions }: { name: string; actions: readonly Action[] } = $props();
  let root = $state<HTMLElement>();

  function choose(close: () => void, run: () => void): void {
    close();
    // A dialog returns the focus to where it was, and the item is hidden by then.
    root?.querySelector('button')?.focus();
    run();
  }
</script>

<div bind:this={root}>
  <Menu trigger="button ellipsis">
    {#snippet label()}<Ellipsis /><span class="hidden-text">{name}</span>{/snippet}
    {#snippet children(close)}
      {#each actions as action (action.label)}
        {#if 'href' in action}
          <a class="item" href={action.href} onclick={close}>{action.label}</a>
        {:else}
          <button class="item" type="button" onclick={() => choose(close, action.run)}>
            {action.label}
          </button>
        {/if}
      {/each}
    {/snippet}
  </Menu>
</div>

<style>
  div :global(.ellipsis) {
    padding: 0;
    border-color: transparent;
    color: var(--ink-soft);
  }
  div :global(.ellipsis:not(:hover)) {
    background: none;
  }
</style>
