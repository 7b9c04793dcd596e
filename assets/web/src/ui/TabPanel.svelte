<!-- Tabs within a page, above the content of the selected one. Arrow keys move between them. -->
<script lang="ts" generics="Value extends string">
  import type { Snippet } from 'svelte';
  import { whole } from '../formats.ts';

  interface Props {
    label: string;
    value: Value;
    tabs: readonly { value: Value; label: string; count?: number | undefined }[];
    onchange?: (value: Value) => void;
    children: Snippet;
  }
  let { label, value = $bindable(), tabs, onchange, children }: Props = $props();
  const uid = $props.id();
  let selected = $derived(
    Math.max(
      0,
      tabs.findIndex((tab) => tab.value === value),
    ),
  );

  function select(index: number): void {
    const tab = tabs[index];
    if (!tab) return;
    value = tab.value;
    onchange?.(tab.value);
    document.getElementById(`${uid}-${index}`)?.focus();
  }
  function move(event: KeyboardEvent): void {
    const targets = { ArrowLeft: selected - 1, ArrowRight: selected + 1, Home: 0, End: -1 };
    if (!(event.key in targets)) return;
    event.preventDefault();
    select((targets[event.key as keyof typeof targets] + tabs.length) % tabs.length);
  }
</script>

<div class="stack">
  <div class="no-print" role="tablist" aria-label={label}>
    {#each tabs as tab, index (tab.value)}
      <button
        id="{uid}-{index}"
        type="button"
        role="tab"
        aria-selected={index === selected}
        aria-controls="{uid}-panel"
        tabindex={index === selected ? 0 : -1}
        onclick={() => select(index)}
        onkeydown={move}
      >
        {tab.label}
        {#if tab.count !== undefined}<span class="number">{whole(tab.count)}</span>{/if}
      </button>
    {/each}
  </div>
  <div class="stack" id="{uid}-panel" role="tabpanel" aria-labelledby="{uid}-{selected}">
    {@render children()}
  </div>
</div>

<style>
  .stack {
    min-width: 0;
  }
  [role='tablist'] {
    display: flex;
    gap: 1.125rem;
    overflow-x: auto;
    box-shadow: inset 0 -1px 0 var(--line);
    scrollbar-width: thin;
  }
  button {
    flex: none;
    min-width: 1.5rem;
    min-height: 2.75rem;
    padding: 0 0 2px;
    border: 0;
    outline-offset: -2px;
    background: none;
    color: var(--ink-soft);
    font-size: 0.875rem;
    font-weight: 520;
    cursor: pointer;
  }
  button:hover {
    color: var(--ink);
  }
  [aria-selected='true'] {
    padding: 0;
    border-block-end: 2px solid var(--accent);
    color: var(--ink);
  }
</style>
