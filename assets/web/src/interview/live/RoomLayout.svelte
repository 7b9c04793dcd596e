<!-- The joined room. It fills the window with a header, the stage, its controls and a panel. -->
<script lang="ts">
  import { type Snippet, untrack } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { announce } from '../../parts/announce.svelte.ts';
  import { live } from '#messages';
  import type { Action } from '../../ui/ActionMenu.svelte';
  import Chat from './Chat.svelte';
  import Controls from './Controls.svelte';
  import type { Meeting } from './meeting.svelte.ts';
  import Notices from './Notices.svelte';
  import type { PadStage } from './pad.svelte.ts';
  import Panel, { type Tab } from './Panel.svelte';
  import RoomHeader from './RoomHeader.svelte';
  import Stage from './Stage.svelte';

  interface Props {
    meeting: Meeting;
    pad: PadStage;
    // The tabs before the chat.
    tabs: Tab[];
    tab: string;
    // Whether the panel is open. Staff on a wide screen always have it.
    open: boolean;
    more: Action[];
    content: Snippet<[string]>;
    action?: Snippet;
    below?: Snippet;
  }
  let {
    meeting,
    pad,
    tabs,
    tab = $bindable(),
    open = $bindable(),
    more,
    content: ownContent,
    action,
    below,
  }: Props = $props();

  // The style sheets have the same width.
  const narrow = new MediaQuery('max-width: 52rem');
  let root = $state<HTMLElement>();
  let closable = $derived(narrow.current || meeting.isCandidate);
  let showsPanel = $derived(open || !closable);
  let isPressed = $derived(open && (tab === 'chat' || !meeting.isCandidate));
  let unread = $derived(meeting.unread);
  let padOpen = $derived(pad.open);

  function toggle(): void {
    open = !isPressed;
    if (meeting.isCandidate || unread > 0) tab = 'chat';
  }
  function close(): void {
    open = false;
    root?.querySelector('h1')?.focus();
  }
  // Following a link in this tab would end the call.
  function keepCall(event: MouseEvent): void {
    const link = (event.target as Element).closest('a');
    if (link && !meeting.over && !link.hasAttribute('download')) link.target = '_blank';
  }

  $effect(() => {
    if (unread === 0 || untrack(() => showsPanel && tab === 'chat')) return;
    untrack(() => {
      const last = meeting.room.view.messages.at(-1);
      if (last) announce(live.chat.from({ name: meeting.nameOf(last.by), text: last.text }));
    });
  });
  // A phone has no room for both.
  $effect(() => {
    if (padOpen && untrack(() => narrow.current && meeting.isCandidate)) open = false;
  });
</script>

<!-- The handler only filters clicks on the links inside, which the keyboard causes too. -->
<!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_static_element_interactions -->
<div
  class={['room', { 'with-panel': showsPanel }]}
  data-room={meeting.room.view.state}
  data-call={meeting.call.phase}
  bind:this={root}
  onclickcapture={keepCall}
>
  <RoomHeader {meeting} children={action} />
  <section class="main" aria-label={live.stage.label}>
    {#if !meeting.over}<Notices {meeting} />{/if}
    <Stage {meeting} {pad} />
    {@render below?.()}
  </section>
  {#if !meeting.over}
    <Controls
      {meeting}
      {pad}
      {more}
      narrow={narrow.current}
      panel={closable ? { open: isPressed, toggle } : null}
    />
  {/if}
  <Panel
    tabs={[...tabs, { id: 'chat', label: live.panel.chat, unread }]}
    bind:current={tab}
    hidden={!showsPanel}
    onclose={meeting.isCandidate ? close : null}
  >
    {#snippet content(id, visible)}
      {#if id === 'chat'}<Chat {meeting} {visible} />{:else}{@render ownContent(id)}{/if}
    {/snippet}
  </Panel>
</div>

<style>
  :global(body:has([data-room]) .site-header) {
    display: none;
  }
  :global(#main:has([data-room])) {
    max-width: none;
    padding: 0;
  }
  /* The stage is dark in both themes. */
  .room {
    --small: 0.8125rem;
    --body: 0.875rem;
    --head-3: 0.875rem;
    --head-2: 1rem;
    display: grid;
    grid-template:
      'header header' auto
      'stage panel' minmax(0, 1fr)
      'controls panel' auto / minmax(0, 1fr) auto;
    height: 100dvh;
    min-height: 20rem;
    background: #111614;
    font-size: var(--body);
  }
  .main {
    display: flex;
    flex-direction: column;
    grid-area: stage;
    min-height: 0;
    padding: 0.875rem 0.875rem 0;
  }
  @media (max-width: 52rem) {
    .room {
      grid-template: 'header' auto 'stage' minmax(0, 1fr) 'panel' auto 'controls' auto / 100%;
    }
    .with-panel {
      grid-template-rows: auto minmax(7rem, 1fr) minmax(16rem, 2.4fr) auto;
      min-height: 31rem;
    }
    .main {
      padding: 0.625rem 0.625rem 0;
    }
  }
</style>
