<!-- Links to the pages of one section, as a row of tabs. -->
<script lang="ts">
  interface Props {
    label: string;
    links: readonly { href: string; label: string }[];
    // The address of the page that is shown.
    current: string;
  }
  let { label, links, current }: Props = $props();
  let row = $state<HTMLElement>();
  let width = $state(0);

  // On a phone the row scrolls, and the current tab must be in view.
  $effect(() => {
    const tab = row?.querySelectorAll('a')[links.findIndex(({ href }) => href === current)];
    if (row && tab) row.scrollTo(tab.offsetLeft - (width - tab.clientWidth) / 2, 0);
  });
</script>

<nav aria-label={label} bind:this={row} bind:clientWidth={width}>
  {#each links as link (link.href)}
    <a href={link.href} aria-current={link.href === current ? 'page' : undefined}>{link.label}</a>
  {/each}
</nav>

<style>
  nav {
    position: relative;
    display: flex;
    column-gap: 1.125rem;
    overflow-x: auto;
    box-shadow: inset 0 -1px 0 var(--line);
    scrollbar-width: thin;
  }
  a {
    display: flex;
    flex: none;
    align-items: center;
    outline-offset: -2px;
    min-height: 2.75rem;
    color: var(--ink-soft);
    font-weight: 520;
    text-decoration: none;
  }
  a:hover,
  [aria-current] {
    color: var(--ink);
  }
  [aria-current] {
    box-shadow: inset 0 -2px 0 var(--accent);
  }
</style>
