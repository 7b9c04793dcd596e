<!-- The buttons that turn the call's microphone and camera on and off. -->
<script lang="ts">
  import Mic from '@lucide/svelte/icons/mic';
  import MicOff from '@lucide/svelte/icons/mic-off';
  import Video from '@lucide/svelte/icons/video';
  import VideoOff from '@lucide/svelte/icons/video-off';
  import RoundButton from '../../realtime/call/RoundButton.svelte';
  import { callText as s } from '#messages';
  import { toggleCamera } from './media.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting }: { meeting: Meeting } = $props();
  let { microphone, camera } = $derived(meeting.call.sending);
</script>

<RoundButton
  label={microphone ? s.mute : s.unmute}
  tone={microphone ? 'plain' : 'off'}
  key="m"
  onclick={() => meeting.call.toggleMicrophone()}
>
  {#if microphone}<Mic />{:else}<MicOff />{/if}
</RoundButton>
<RoundButton
  label={camera ? s.cameraOff : s.cameraOn}
  tone={camera ? 'plain' : 'off'}
  key="v"
  onclick={() => toggleCamera(meeting)}
>
  {#if camera}<Video />{:else}<VideoOff />{/if}
</RoundButton>
