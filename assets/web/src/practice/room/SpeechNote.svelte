<!-- One line on why there is no Speak button, for people who can do something about it. -->
<script lang="ts">
  import { percent } from '../../formats.ts';
  import { session } from '../../session.svelte.ts';
  import type { Listening } from '../../speech/listening.svelte.ts';
  import { practiceText as s } from '#messages';
  import type { SpeechStatus } from './speechStatus.svelte.ts';

  let { speech, listening }: { speech: SpeechStatus; listening: Listening } = $props();
</script>

{#if listening.available === false && (listening.why || session.me?.role === 'admin')}
  <p class="small soft" data-speech-note>
    {#if listening.why}
      {listening.why}
    {:else if speech.installing}
      {speech.installing.share === null
        ? s.installing
        : s.installingShare({ percent: percent(speech.installing.share) })}
    {:else}
      {s.noSpeech} <a href="/operation#models">{s.setUpSpeech}</a>
    {/if}
  </p>
{/if}

<style>
  p {
    max-width: none;
  }
</style>
