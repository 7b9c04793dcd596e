<!-- The navigation on wide screens. -->
<script lang="ts">
  import Search from '@lucide/svelte/icons/search';
  import type { Me } from '../../api/types.ts';
  import { navigation as s, t } from '#messages';
  import AccountMenu from './AccountMenu.svelte';
  import Brand from './Brand.svelte';
  import InstallProgress from './InstallProgress.svelte';
  import PlaceLink from './PlaceLink.svelte';
  import type { Page, Place, Places } from './places.ts';

  interface Props {
    me: Me;
    places: Places;
    page: Page;
    onkeyboard: () => void;
    onsearch: () => void;
  }
  let { me, places, page, onkeyboard, onsearch }: Props = $props();
  const uid = $props.id();
  const isMac = navigator.platform.startsWith('Mac');
</script>

{#snippet links(list: Place[])}
  {#each list as place (place.href)}<PlaceLink class="entry" {place} {page} />{/each}
{/snippet}

<header class="no-print">
  <div class="brand"><Brand /></div>
  <nav aria-label={t.nav.label}>
    <button class="entry" type="button" onclick={onsearch}>
      <Search />
      <span>{t.palette.search}</span>
      <kbd aria-hidden="true">{s.searchKeys({ isMac })}</kbd>
    </button>
    {#if places.hiring.length > 0}
      <div role="group" aria-labelledby="hiring-{uid}">
        <p id="hiring-{uid}">{s.hiring}</p>
        {@render links(places.hiring)}
      </div>
    {/if}
    {#if places.practice.length > 0}
      <div role="group" aria-labelledby="practice-{uid}">
        <p id="practice-{uid}">{s.practice}</p>
        {@render links(places.practice)}
      </div>
    {/if}
    <div class="support">
      <InstallProgress />
      {@render links(places.support)}
    </div>
  </nav>
  <div class="account"><AccountMenu {me} {onkeyboard} inSidebar /></div>
</header>

<style>
  header {
    position: fixed;
    inset-block: 0;
    inset-inline-start: 0;
    z-index: 10;
    display: flex;
    flex-direction: column;
    width: var(--sidebar);
    padding-block: var(--s3);
    border-inline-end: 1px solid var(--line);
    background: var(--side);
  }
  .brand {
    padding-inline: 1.125rem;
  }
  nav {
    display: flex;
    flex: 1;
    flex-direction: column;
    padding: var(--s2) 0.625rem 1px;
    overflow-y: auto;
  }
  nav > div {
    display: grid;
    gap: 1px;
    padding-block-start: var(--s4);
  }
  p {
    padding: 0 var(--s2) var(--s1);
    color: var(--ink-soft);
    font-size: 0.75rem;
    font-weight: 560;
  }
  .support {
    margin-block-start: auto;
  }
  .account {
    padding-inline: 0.625rem;
  }
  header :global(.entry) {
    position: relative;
    display: flex;
    flex: none;
    align-items: center;
    gap: 0.5625rem;
    width: 100%;
    min-height: var(--target);
    padding: 0 var(--s2);
    border: 0;
    border-radius: var(--round);
    outline-offset: -2px;
    background: none;
    color: color-mix(in srgb, var(--ink) 45%, var(--ink-soft));
    font-weight: 480;
    text-decoration: none;
    cursor: pointer;
  }
  header :global(.entry:hover),
  header :global(.entry[aria-current]) {
    background: var(--chosen);
    color: var(--ink);
  }
  header :global(.entry[aria-current]) {
    font-weight: 600;
  }
  kbd,
  nav :global(.badge) {
    margin-inline-start: auto;
  }
  kbd {
    padding: 0;
    border: 0;
    background: none;
    font-size: 0.75rem;
  }
</style>
