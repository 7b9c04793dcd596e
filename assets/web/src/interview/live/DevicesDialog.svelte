<!-- The choice of microphone, camera and speaker. -->
<script lang="ts">
  import DevicePicker from '../../realtime/call/DevicePicker.svelte';
  import type { Devices } from '../../realtime/call/devices.svelte.ts';
  import MicrophoneLevel from '../../realtime/call/MicrophoneLevel.svelte';
  import { callText as s } from '#messages';
  import Modal from '../../parts/Modal.svelte';

  let { devices, open = $bindable() }: { devices: Devices; open: boolean } = $props();
</script>

<Modal bind:open title={s.settings}>
  <DevicePicker {devices} />
  <MicrophoneLevel track={devices.microphone} />
</Modal>
