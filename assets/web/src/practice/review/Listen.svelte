<!-- The line on the delivery of a spoken answer. Plays it, if this tab still has its audio. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import Square from '@lucide/svelte/icons/square';
  import { onDestroy } from 'svelte';
  import { clockTime } from '../room/clock.ts';
  import { play } from '../../realtime/speech/playback.ts';
  import { recordings } from '../../realtime/speech/recordings.ts';
  import { reviewText as s } from '#messages';

  let { question, delivery = '' }: { question: string; delivery?: string } = $props();

  let stop = $state<(() => void) | null>(null);
  let hasPlayed = $state(false);
  let failed = $state(false);
  let seconds = $derived(recordings.seconds(question));

  function toggle(): void {
    if (stop) return stop();
    try {
      stop = play(recordings.samples(question), () => (stop = null));
      [hasPlayed, failed] = [true, false];
    } catch {
      failed = true;
    }
  }
  onDestroy(() => stop?.());
</script>

{#if seconds > 0 || delivery}
  <div class="row">
    {#if seconds > 0}
      <button class="button no-print" type="button" onclick={toggle}>
        {#if stop}<Square />{s.stopListening}{:else}<Play />{s.listen}{/if}
      </button>
    {/if}
    <p class="small soft">
      <span data-delivery>{delivery || clockTime(seconds)}</span>
      {#if hasPlayed}<span class="no-print"><br />{s.audioNotStored}</span>{/if}
    </p>
    {#if failed}<span class="small" role="alert">{s.cannotPlay}</span>{/if}
  </div>
{/if}

<style>
  p {
    flex: 1;
  }
</style>
