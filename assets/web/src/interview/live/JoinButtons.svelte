<!-- The way into the interview. Its venue decides which action is the primary one. -->
<script lang="ts">
  import ExternalLink from '@lucide/svelte/icons/external-link';
  import { onMount } from 'svelte';
  import { live as s, t, visit } from '#messages';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting, more = [] }: { meeting: Meeting; more?: Action[] } = $props();
  let { venue } = $derived(meeting);
  let site = $derived(meeting.isOffline && meeting.room.view.asks ? s.join.guide : s.join.site);

  // After leaving, the button that had the focus is gone.
  onMount(() => {
    if (meeting.message) document.querySelector<HTMLElement>('main h1')?.focus();
  });

  function useCall(): void {
    meeting.prefersCall = meeting.previewing = true;
  }
  function joinSilently(): void {
    meeting.preferences.transcribe = false;
    meeting.join('page');
  }
  let actions = $derived<Action[]>([
    ...(venue !== 'call' && !meeting.noCall ? [{ label: s.join.useCall, run: useCall }] : []),
    ...(meeting.isOffline ? [] : [{ label: s.join.withoutCall, run: joinSilently }]),
    ...more,
  ]);
</script>

<div class="join" data-join={meeting.waiting ? 'waiting' : venue}>
  {#if venue === 'link' && meeting.link}
    <a
      class="button primary big"
      href={meeting.link}
      target="_blank"
      rel="noopener noreferrer"
      onclick={() => setTimeout(() => meeting.join('page'))}
    >
      {visit.lobby.meet}<ExternalLink />
    </a>
  {:else}
    <!-- One button, so that it keeps the focus when the wait begins. -->
    <Button
      variant={meeting.waiting ? 'plain' : 'primary'}
      big
      onclick={({ detail }) => {
        if (!meeting.waiting) meeting.join(venue === 'call' ? 'call' : 'page');
        else if (detail < 2) meeting.preferences.mode = 'lobby';
      }}
    >
      {meeting.waiting ? t.cancel : venue === 'site' ? site : s.join.call}
    </Button>
  {/if}
  <ActionMenu name={s.lobby.more} {actions} />
</div>

<style>
  .join {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s2);
  }
  /* On a phone the buttons are at the bottom of the window, so the menu opens upwards. */
  @media (max-width: 52rem) {
    .join :global(.menu .panel.down) {
      inset-block: auto 100%;
    }
  }
</style>
