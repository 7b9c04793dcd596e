<!-- The buttons under the stage. On a phone, the rarer ones move into the menu. -->
<script lang="ts">
  import Captions from '@lucide/svelte/icons/captions';
  import Code from '@lucide/svelte/icons/code';
  import LogOut from '@lucide/svelte/icons/log-out';
  import MessageSquare from '@lucide/svelte/icons/message-square';
  import Mic from '@lucide/svelte/icons/mic';
  import MicOff from '@lucide/svelte/icons/mic-off';
  import MonitorUp from '@lucide/svelte/icons/monitor-up';
  import PanelBottom from '@lucide/svelte/icons/panel-bottom';
  import PhoneOff from '@lucide/svelte/icons/phone-off';
  import RoundButton from '../../realtime/call/RoundButton.svelte';
  import { callText as s, live } from '#messages';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import DevicesDialog from './DevicesDialog.svelte';
  import DeviceToggles from './DeviceToggles.svelte';
  import { mayTranscribe, wantsTranscription } from './media.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';
  import type { PadStage } from './pad.svelte.ts';

  interface Props {
    meeting: Meeting;
    pad: PadStage;
    narrow: boolean;
    // The button for the side panel, unless that is always open.
    panel: { open: boolean; toggle: () => void } | null;
    more: Action[];
  }
  let { meeting, pad, narrow, panel, more }: Props = $props();
  const text = live.controls;
  let choosing = $state(false);

  let { call, room, preferences } = $derived(meeting);
  let { listening } = $derived(room);
  let inCall = $derived(meeting.mode === 'call');
  // Phones cannot share their screen.
  let canShare = $derived(call.view !== null && 'getDisplayMedia' in navigator.mediaDevices);
  let shareLabel = $derived(call.screen ? s.stopSharing : s.share);
  let actions = $derived.by(() => {
    const all: Action[] = [];
    const add = (label: string, run: () => void): number => all.push({ label, run });
    if (narrow) add(pad.open ? text.closePad : text.pad, () => pad.toggle());
    if (narrow && canShare) add(shareLabel, share);
    if (inCall) add(s.settings, () => (choosing = true));
    else if (!meeting.noCall) add(live.join.useCall, () => meeting.join('call'));
    // A candidate who is being transcribed turns it off by withdrawing consent.
    if (mayTranscribe(meeting) && !(meeting.isCandidate && meeting.transcribes)) {
      const isOn = meeting.transcribes;
      add(isOn ? text.transcribeOff : text.transcribeOn, () => (preferences.transcribe = !isOn));
    }
    return [...all, ...more];
  });

  function share(): void {
    const roster = call.view?.roster;
    if (roster && ![null, roster.you].includes(roster.presenter)) call.problem = s.screenTaken;
    else void call.toggleScreen();
  }
</script>

<div class="controls" role="group" aria-label={s.controls}>
  {#if inCall}
    <DeviceToggles {meeting} />
  {:else if wantsTranscription(meeting)}
    <RoundButton
      label={listening.muted ? text.resume : text.pause}
      tone={listening.muted ? 'off' : 'plain'}
      key="m"
      onclick={() => listening.mute(!listening.muted)}
    >
      {#if listening.muted}<MicOff />{:else}<Mic />{/if}
    </RoundButton>
  {/if}
  {#if !narrow}
    {#if canShare}
      <RoundButton label={shareLabel} tone={call.screen ? 'on' : 'plain'} onclick={share}>
        <MonitorUp />
      </RoundButton>
    {/if}
    <RoundButton label={text.pad} pressed={pad.open} onclick={() => pad.toggle()}>
      <Code />
    </RoundButton>
  {/if}
  {#if inCall || !meeting.isOffline}
    <RoundButton
      label={s.captions}
      pressed={preferences.captions}
      onclick={() => (preferences.captions = !preferences.captions)}
    >
      <Captions />
    </RoundButton>
  {/if}
  {#if panel}
    <RoundButton
      label={(meeting.isCandidate ? text.chat : text.panel)({ unread: meeting.unread })}
      pressed={panel.open}
      count={meeting.unread}
      onclick={panel.toggle}
    >
      {#if meeting.isCandidate}<MessageSquare />{:else}<PanelBottom />{/if}
    </RoundButton>
  {/if}
  {#if actions.length > 0}<ActionMenu name={text.more} {actions} />{/if}
  <RoundButton label={inCall ? s.leave : text.leave} tone="leave" onclick={() => meeting.leave()}>
    {#if inCall}<PhoneOff />{:else}<LogOut />{/if}
  </RoundButton>
</div>
<DevicesDialog devices={call.devices} bind:open={choosing} />

<style>
  .controls {
    display: flex;
    grid-area: controls;
    justify-content: center;
    gap: clamp(0.25rem, 2vw, 0.625rem);
    padding-block: var(--s3) max(var(--s3), env(safe-area-inset-bottom));
  }
  .controls :global(.menu > button.button.ellipsis) {
    --icon: 1.1875rem;
    display: grid;
    place-items: center;
    width: 2.75rem;
    height: 2.75rem;
    border-radius: 50%;
    outline-color: #74d3ac;
    background: #2c3632;
    color: #fff;
  }
  .controls :global(.menu .panel.down) {
    inset-block: auto calc(100% + var(--s2));
  }
</style>
