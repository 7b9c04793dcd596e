<!-- The navigation on phones: the places used most, and a menu with the others. -->
<script lang="ts">
  import Ellipsis from '@lucide/svelte/icons/ellipsis';
  import Search from '@lucide/svelte/icons/search';
  import Menu from '../../parts/Menu.svelte';
  import { navigation as s, t } from '#messages';
  import PlaceLink from './PlaceLink.svelte';
  import { allOf, inBottomBar, type Page, type Places } from './places.ts';

  interface Props {
    places: Places;
    page: Page;
    onsearch: () => void;
  }
  let { places, page, onsearch }: Props = $props();
  let shown = $derived(inBottomBar(places));
  let others = $derived(allOf(places).filter((place) => !shown.includes(place)));
  let inMenu = $derived(others.some(({ pages }) => pages.includes(page)));
</script>

<nav class="no-print" aria-label={t.nav.label}>
  {#each shown as place (place.href)}<PlaceLink class="entry" {place} {page} />{/each}
  <Menu trigger={inMenu ? 'entry here' : 'entry'} opens="up">
    {#snippet label()}<Ellipsis /><span>{s.more}</span>{/snippet}
    {#snippet children(close)}
      <button
        class="item"
        type="button"
        onclick={() => {
          close();
          onsearch();
        }}
      >
        <Search />{t.palette.search}
      </button>
      {#each others as place (place.href)}
        <PlaceLink class="item" {place} {page} onclick={close} />
      {/each}
    {/snippet}
  </Menu>
</nav>

<style>
  nav {
    position: fixed;
    inset-block-end: 0;
    inset-inline: 0;
    z-index: 10;
    display: grid;
    /* A long label takes room from the short ones, and wraps only if there is none. */
    grid-auto-columns: auto;
    column-gap: var(--s1);
    grid-auto-flow: column;
    height: var(--bottom-bar);
    padding-inline: var(--s2);
    border-block-start: 1px solid var(--line);
    background: var(--side);
  }
  nav :global(.entry) {
    --icon: 1.25rem;
    position: relative;
    display: flex;
    flex-direction: column;
    align-items: center;
    justify-content: center;
    gap: 0.125rem;
    width: 100%;
    height: 100%;
    padding: 0;
    border: 0;
    outline-offset: -2px;
    background: none;
    color: var(--ink-soft);
    font-size: 0.75rem;
    font-weight: 500;
    line-height: 1.1;
    text-align: center;
    overflow-wrap: anywhere;
    hyphens: auto;
    text-decoration: none;
    cursor: pointer;
  }
  nav :global(.entry:is([aria-current], .here)) {
    box-shadow: inset 0 2px 0 var(--accent);
    color: var(--accent);
    font-weight: 620;
  }
  nav :global(.badge) {
    position: absolute;
    inset-block-start: var(--s1);
    inset-inline-start: calc(50% + var(--s2));
    padding-block: 0;
  }
</style>
