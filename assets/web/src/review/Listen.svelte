<!-- Plays a spoken answer, if this tab still has its audio. -->
<script lang="ts">
  import Play from '@lucide/svelte/icons/play';
  import Square from '@lucide/svelte/icons/square';
  import { onDestroy } from 'svelte';
  import { whole } from '../formats.ts';
  import { clockTime } from '../practice/clock.ts';
  import { play } from '../speech/playback.ts';
  import { recordings } from '../speech/recordings.ts';
  import { reviewText as s } from '../strings/review.ts';

  let { question, pace = null }: { question: string; pace?: number | null } = $props();

  let stop = $state<(() => void) | null>(null);
  let failed = $state(false);
  let seconds = $derived(recordings.seconds(question));

  function toggle(): void {
    if (stop) return stop();
    try {
      stop = play(recordings.samples(question), () => (stop = null));
      failed = false;
    } catch {
      failed = true;
    }
  }
  onDestroy(() => stop?.());
</script>

{#if seconds > 0}
  <div class="row no-print">
    <button class="button" type="button" onclick={toggle}>
      {#if stop}<Square />{s.stopListening}{:else}<Play />{s.listen}{/if}
    </button>
    <span class="small soft number">
      {clockTime(seconds)}{#if pace}&nbsp;· {s.pace(whole(pace))}{/if}
    </span>
    {#if failed}<span class="small" role="alert">{s.cannotPlay}</span>{/if}
  </div>
{/if}
