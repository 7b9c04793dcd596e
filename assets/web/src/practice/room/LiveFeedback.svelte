<!-- Meters and hints on the answer in progress, for people who turn them on. -->
<script lang="ts">
  import Meter from '../../parts/Meter.svelte';
  import { shownMeters } from '../../report/scales.ts';
  import type { Room } from '../../room/room.svelte.ts';
  import { practiceText as s } from '#messages';
  import { isMeasurable } from './measurable.ts';

  let { room, text, ondismiss }: { room: Room; text: string; ondismiss: () => void } = $props();

  let measurable = $derived(isMeasurable(text));
  let signals = $derived(measurable ? shownMeters(room.meters) : []);

  function dismiss(): void {
    room.hint = null;
    ondismiss();
  }
</script>

<aside class="stack tight small" aria-labelledby="live-feedback">
  <h3 class="eyebrow" id="live-feedback">{s.liveFeedback}</h3>
  {#if room.link.state !== 'open'}
    <p class="soft">{s.metersOffline}</p>
  {:else if signals.length === 0}
    <p class="soft">{s.metersIdle}</p>
  {/if}
  <div class="meters">
    {#each signals as signal (signal)}<Meter {signal} value={room.meters[signal] ?? null} />{/each}
  </div>
  <div aria-live="polite" data-hint-place>
    {#if room.hint && measurable}
      <div class="hint" data-rule={room.hint.rule}>
        <p>{room.hint.text}</p>
        <button class="button quiet" type="button" onclick={dismiss}>{s.dismiss}</button>
      </div>
    {/if}
  </div>
</aside>

<style>
  .meters {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 10rem), 1fr));
    gap: var(--s3) var(--s5);
  }
  /* Screen readers still get the description, through aria-describedby. */
  .meters :global(.about) {
    display: none;
  }
  .hint {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    justify-content: space-between;
    gap: var(--s2);
    margin-block-start: var(--s2);
    padding: var(--s3);
    border-radius: var(--round);
    background: var(--sunken);
  }
  @media (min-width: 80rem) {
    aside {
      position: fixed;
      inset-block-start: calc(var(--top-bar) + 4.5rem);
      inset-inline-start: calc(50% + var(--column) / 2 + 2rem);
      width: 14rem;
      max-height: calc(100dvh - var(--top-bar) - 5rem);
      overflow-y: auto;
    }
  }
</style>
