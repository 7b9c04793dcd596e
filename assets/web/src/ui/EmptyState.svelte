<!-- Says why there is nothing here yet. Its children are the buttons for the next step. -->
<script lang="ts">
  import type { Component, Snippet } from 'svelte';

  interface Props {
    icon: Component;
    title: string;
    text: string;
    children?: Snippet;
  }
  let { icon: Icon, title, text, children }: Props = $props();
</script>

<div class="empty">
  <span><Icon /></span>
  <h2>{title}</h2>
  <p class="soft">{text}</p>
  {#if children}<div class="row">{@render children()}</div>{/if}
</div>

<style>
  .empty {
    display: grid;
    justify-items: center;
    gap: var(--s2);
    padding: var(--s6) var(--s4);
    border: 1px solid var(--line);
    border-radius: var(--round-big);
    text-align: center;
  }
  span {
    --icon: 1.25rem;
    display: grid;
    place-items: center;
    width: 2.5rem;
    height: 2.5rem;
    border-radius: 50%;
    background: var(--accent-soft);
    color: var(--accent);
  }
  p {
    max-width: 52ch;
  }
  .row {
    justify-content: center;
    margin-block-start: var(--s2);
  }
</style>
