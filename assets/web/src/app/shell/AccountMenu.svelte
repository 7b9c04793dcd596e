<!-- Who is signed in, their own pages, the theme, and signing out. -->
<script lang="ts">
  import type { Me } from '../../api/types.ts';
  import Menu from '../../parts/Menu.svelte';
  import { signOut } from '../../session.svelte.ts';
  import { roleName } from '../../shared/people/roleNames.ts';
  import { t } from '#messages';
  import Themes from './Themes.svelte';

  interface Props {
    me: Me;
    // There the button shows the name, and the menu opens upwards.
    inSidebar?: boolean;
    onkeyboard: () => void;
  }
  let { me, inSidebar = false, onkeyboard }: Props = $props();

  const LINKS = [
    { href: '/account', label: t.nav.accountAndLanguage },
    { href: '/data', label: t.nav.data },
    { href: '/jobs', label: t.nav.jobs },
    { href: '/facts', label: t.nav.facts },
    { href: '/help/practice', label: t.nav.guide },
  ];
  const ACTIONS = [
    { label: t.nav.keyboard, run: () => onkeyboard() },
    { label: t.nav.signOut, run: () => void signOut() },
  ];
  let initials = $derived(
    me.display_name
      .split(/\s+/)
      .map((part) => Array.from(part)[0] ?? '')
      .slice(0, 2)
      .join(''),
  );
</script>

<Menu trigger="entry" opens={inSidebar ? 'up-start' : 'down'}>
  {#snippet label()}
    <span class="face" aria-hidden="true">{initials}</span>
    {#if inSidebar}<bdi class="name" aria-hidden="true">{me.display_name}</bdi>{/if}
    <span class="hidden-text">{t.nav.account({ name: me.display_name })}</span>
  {/snippet}
  {#snippet children(close)}
    <div class="who">
      <strong>{me.display_name}</strong>
      <span class="soft small">{me.email}</span>
      <span class="soft small">{roleName(me.role, me.may_coach)}</span>
    </div>
    {#each me.interview ? [] : LINKS as link (link.href)}
      <a class="item" href={link.href} onclick={close}>{link.label}</a>
    {/each}
    <Themes />
    {#each ACTIONS as action (action.label)}
      <button
        class="item"
        type="button"
        onclick={() => {
          close();
          action.run();
        }}
      >
        {action.label}
      </button>
    {/each}
  {/snippet}
</Menu>

<style>
  .face {
    display: grid;
    flex: none;
    place-items: center;
    width: 1.5rem;
    height: 1.5rem;
    border-radius: 50%;
    background: var(--accent-soft);
    color: var(--accent-strong);
    font-size: 0.625rem;
    font-weight: 620;
  }
  .name {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .who {
    display: flex;
    flex-direction: column;
    margin-block-end: var(--s1);
    padding: var(--s2) 0.625rem;
    border-block-end: 1px solid var(--line);
    overflow-wrap: anywhere;
  }
</style>
