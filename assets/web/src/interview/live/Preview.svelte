<!-- The reader's own camera before joining, with the device controls. -->
<script lang="ts">
  import Settings from '@lucide/svelte/icons/settings';
  import MicrophoneLevel from '../../realtime/call/MicrophoneLevel.svelte';
  import RoundButton from '../../realtime/call/RoundButton.svelte';
  import { callText as s, live } from '#messages';
  import Video from '../../realtime/call/Video.svelte';
  import Notice from '../../parts/Notice.svelte';
  import Button from '../../ui/Button.svelte';
  import Avatar from '../../ui/Avatar.svelte';
  import DevicesDialog from './DevicesDialog.svelte';
  import DeviceToggles from './DeviceToggles.svelte';
  import { usesDevices } from './media.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting }: { meeting: Meeting } = $props();
  let choosing = $state(false);
  let { devices } = $derived(meeting.call);
  let problems = $derived(Object.values(devices.problems).filter(Boolean).join(' '));
</script>

<div class="preview">
  {#if devices.camera}
    <Video source={devices.camera} mirrored />
  {:else}
    <Avatar name={meeting.nameOf(meeting.me)} />
  {/if}
  {#if meeting.call.sending.microphone}
    <div class="level"><MicrophoneLevel track={devices.microphone} compact /></div>
  {/if}
  <div class="buttons">
    {#if usesDevices(meeting)}
      <DeviceToggles {meeting} />
      <RoundButton label={s.settings} onclick={() => (choosing = true)}><Settings /></RoundButton>
    {:else}
      <Button onclick={() => (meeting.previewing = true)}>{live.lobby.checkDevices}</Button>
    {/if}
  </div>
</div>
{#if problems}<Notice kind="warn" text={problems} />{/if}
<DevicesDialog {devices} bind:open={choosing} />

<style>
  .preview {
    --avatar: 4rem;
    --avatar-fill: #3b4842;
    --fit: cover;
    position: relative;
    display: grid;
    place-items: center;
    overflow: hidden;
    border-radius: var(--round-big);
    aspect-ratio: 16 / 10;
    background: #222b27;
    color: #dfe7e3;
  }
  .level {
    position: absolute;
    inset-block-start: var(--s3);
    inset-inline-start: var(--s3);
  }
  .buttons {
    position: absolute;
    inset-block-end: var(--s3);
    display: flex;
    gap: var(--s2);
  }
</style>
