<!-- The side panel. A tab stays mounted once it was shown, so that switching loses nothing. -->
<script lang="ts" module>
  export interface Tab {
    id: string;
    label: string;
    unread?: number;
  }
</script>

<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import type { Snippet } from 'svelte';
  import { SvelteSet } from 'svelte/reactivity';
  import { live } from '#messages';
  import Button from '../../ui/Button.svelte';

  interface Props {
    tabs: Tab[];
    current: string;
    hidden: boolean;
    onclose: (() => void) | null;
    content: Snippet<[string, boolean]>;
  }
  let { tabs, current = $bindable(), hidden, onclose, content }: Props = $props();
  const s = live.panel;
  const uid = $props.id();
  const shown = new SvelteSet<string>();

  $effect(() => void shown.add(current));

  function onkeydown(event: KeyboardEvent): void {
    const at = tabs.findIndex(({ id }) => id === current);
    const to = { ArrowRight: at + 1, ArrowLeft: at - 1, Home: 0, End: -1 }[event.key];
    if (to === undefined) return;
    event.preventDefault();
    current = tabs.at(to % tabs.length)?.id ?? current;
    document.getElementById(`${uid}-${current}`)?.focus();
  }
</script>

<section class="side" aria-label={s.label} {hidden}>
  <div class="top">
    <div role="tablist" aria-label={s.label}>
      {#each tabs as { id, label, unread } (id)}
        <button
          id="{uid}-{id}"
          type="button"
          role="tab"
          aria-selected={id === current}
          aria-controls="{uid}-{id}-panel"
          tabindex={id === current ? 0 : -1}
          onclick={() => (current = id)}
          {onkeydown}
        >
          {label}
          {#if unread}
            <span class="count" aria-hidden="true">{unread}</span>
            <span class="hidden-text">{s.unread({ n: unread })}</span>
          {/if}
        </button>
      {/each}
    </div>
    {#if onclose}<Button variant="quiet" aria-label={s.close} onclick={onclose}><X /></Button>{/if}
  </div>
  {#each tabs as { id } (id)}
    <div
      id="{uid}-{id}-panel"
      role="tabpanel"
      aria-labelledby="{uid}-{id}"
      tabindex="0"
      hidden={id !== current}
    >
      {#if id === current || shown.has(id)}{@render content(id, id === current && !hidden)}{/if}
    </div>
  {/each}
</section>

<style>
  .side,
  [role='tabpanel'] {
    display: flex;
    flex-direction: column;
    min-width: 0;
    min-height: 0;
  }
  .side {
    --inset: var(--s5);
    grid-area: panel;
    width: 26.25rem;
    border-inline-start: 1px solid var(--line);
    background: var(--paper);
  }
  .side[hidden],
  [role='tabpanel'][hidden] {
    display: none;
  }
  .top {
    display: flex;
    align-items: center;
    margin-inline: var(--inset);
    box-shadow: inset 0 -1px var(--line);
  }
  [role='tablist'] {
    display: flex;
    flex: 1;
    gap: clamp(0.625rem, 3vw, 1.125rem);
    overflow-x: auto;
  }
  [role='tab'] {
    position: relative;
    flex: none;
    min-width: 1.5rem;
    height: 2.75rem;
    padding: 0;
    border: 0;
    border-block-end: 2px solid transparent;
    outline-offset: -2px;
    background: none;
    color: var(--ink-soft);
    font-weight: 520;
    cursor: pointer;
  }
  [role='tab']:hover,
  [role='tab'][aria-selected='true'] {
    color: var(--ink);
  }
  [role='tab'][aria-selected='true'] {
    border-color: var(--accent);
  }
  .count {
    padding-inline: 0.3125rem;
    border-radius: 1rem;
    background: var(--accent);
    color: var(--on-accent);
    font-size: 0.75rem;
  }
  [role='tabpanel'] {
    position: relative;
    flex: 1;
    gap: var(--s3);
    padding: var(--s3) var(--inset) var(--s4);
    overflow-y: auto;
    outline-offset: -2px;
  }
  @media (max-width: 52rem) {
    .side {
      --inset: var(--s3);
      width: auto;
      margin: var(--s2) 0.625rem 0;
      overflow: hidden;
      border: 0;
      border-radius: var(--round-big);
    }
  }
</style>
