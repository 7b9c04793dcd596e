<!-- An entry of a short list: a title, a line of details, and its status or action at the end. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { HTMLLiAttributes } from 'svelte/elements';

  interface Props extends HTMLLiAttributes {
    title: string;
    detail?: string;
    children?: Snippet;
  }
  let { title, detail, children, ...attributes }: Props = $props();
</script>

<li {...attributes}>
  <div class="text">
    <strong>{title}</strong>
    {#if detail}<p class="small soft">{detail}</p>{/if}
  </div>
  {#if children}<div class="row">{@render children()}</div>{/if}
</li>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: flex-end;
    gap: var(--s1) var(--s4);
  }
  li:not(:first-child) {
    margin-block-start: var(--s2);
    padding-block-start: var(--s2);
    border-block-start: 1px solid var(--line);
  }
  .text {
    flex: 1 1 9rem;
    overflow-wrap: anywhere;
  }
  strong {
    font-weight: 560;
  }
</style>
