<!-- A search box. `value` follows every key, and `onsearch` runs after a pause or on Enter. -->
<script lang="ts">
  import Search from '@lucide/svelte/icons/search';
  import { onDestroy } from 'svelte';

  interface Props {
    label: string;
    value: string;
    placeholder?: string;
    onsearch?: (text: string) => void;
  }
  let { label, value = $bindable(), placeholder, onsearch }: Props = $props();
  const PAUSE_MS = 200;
  let input = $state<HTMLInputElement>();
  let timer: ReturnType<typeof setTimeout> | undefined;

  export function focus(): void {
    input?.focus();
  }
  function searchAfter(delayMs: number): void {
    clearTimeout(timer);
    timer = setTimeout(() => onsearch?.(value.trim()), delayMs);
  }
  onDestroy(() => clearTimeout(timer));
</script>

<div>
  <Search />
  <input
    bind:this={input}
    bind:value
    class="input"
    type="search"
    autocomplete="off"
    aria-label={label}
    placeholder={placeholder ?? label}
    oninput={() => searchAfter(PAUSE_MS)}
    onkeydown={(event) => event.key === 'Enter' && searchAfter(0)}
  />
</div>

<style>
  div {
    position: relative;
    display: flex;
    align-items: center;
    width: var(--search-width, 16rem);
    max-width: 100%;
  }
  div > :global(svg) {
    position: absolute;
    inset-inline-start: 0.625rem;
    color: var(--ink-soft);
    pointer-events: none;
  }
  input {
    padding-inline-start: 2.125rem;
  }
  @media (max-width: 30rem) {
    :global(.row) > div {
      flex-grow: 1;
    }
    :global(.stack) > div {
      width: 100%;
    }
  }
</style>
