<!-- Opens the choice of voice during a practice. -->
<script lang="ts">
  import AudioLines from '@lucide/svelte/icons/audio-lines';
  import Modal from '../../parts/Modal.svelte';
  import { practiceText as s } from '#messages';
  import { aloud } from './aloud.svelte.ts';
  import type { Answering } from './answering.svelte.ts';
  import QuietButton from './QuietButton.svelte';
  import VoicePicker from './VoicePicker.svelte';

  let { answering }: { answering: Answering } = $props();
  let open = $state(false);
  let resumes = false;

  // The sample must not be transcribed.
  function show(): void {
    resumes = answering.pause();
    open = true;
  }

  function onclose(): void {
    aloud.hush();
    if (resumes && !answering.isOn) answering.toggleMicrophone();
  }
</script>

{#if aloud.voices.length > 0}<QuietButton
    icon={AudioLines}
    label={s.voice.change}
    onclick={show}
  />{/if}
<Modal bind:open title={s.voice.change} {onclose}><VoicePicker /></Modal>
