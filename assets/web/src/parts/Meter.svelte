<!-- One signal on its scale: name, number, word, track with the part that counts as good. -->
<script lang="ts">
  import { whole } from '../formats.ts';
  import { type Level, levelOf, scaleOf, share, target } from '../report/scales.ts';
  import { signalText, t } from '#messages';
  import { signalName } from '../shared/scores/signalName.ts';
  import { lookUp } from '../lib/names.ts';

  interface Props {
    signal: string;
    value: number | null;
  }
  let { signal, value }: Props = $props();
  const uid = $props.id();

  let scale = $derived(scaleOf(signal));
  let level = $derived<Level | 'none'>(value === null ? 'none' : levelOf(signal, Math.round(value)));
  let unit = $derived(signal === 'filler_rate' ? t.per100 : t.ofMax({ max: scale.max }));
  let text = $derived(value === null ? signalText.levels.none : signalText.meterText({ value: whole(value), level: signalText.levels[level] }));
  let band = $derived(target(signal));
</script>

<div class="one">
  <div
    class="meter"
    role="meter"
    data-signal={signal}
    data-level={level}
    aria-label={signalName(signal)}
    aria-valuemin={0}
    aria-valuemax={scale.max}
    aria-valuenow={value === null ? 0 : Math.min(scale.max, Math.max(0, value))}
    aria-valuetext={text}
    aria-describedby="about-{uid}"
  >
    <span class="name">{signalName(signal)}</span>
    <span class="value number">
      {#if value === null}
        <span class="soft">{signalText.levels.none}</span>
      {:else}
        <strong>{whole(value)}</strong>
        {#if signal === 'filler_rate'}<span class="soft unit">{unit}</span>{/if}
        <span class="word">{signalText.levels[level]}</span>
      {/if}
    </span>
    <svg class="track" width="100%" height="8" aria-hidden="true">
      <rect class="rail" width="100%" height="8" rx="4" />
      <rect
        class="band"
        x="{band.from * 100}%"
        width="{(band.to - band.from) * 100}%"
        height="8"
        rx="4"
      />
      {#if value !== null}
        <rect
          class="fill"
          width="{Math.max(share(signal, value) * 100, 1.5)}%"
          y="2"
          height="4"
          rx="2"
        />
      {/if}
    </svg>
  </div>
  <p class="about" id="about-{uid}">{lookUp(signalText.signalsAbout, signal) ?? ''}</p>
</div>

<style>
  .one {
    display: flex;
    flex-direction: column;
    gap: 0.25rem;
    min-width: 0;
  }
  .meter {
    display: grid;
    grid-template-columns: 1fr auto;
    gap: 0.25rem var(--s3);
    align-items: baseline;
  }
  .name {
    font-weight: 560;
  }
  .value {
    font-size: var(--small);
    text-align: end;
  }
  .value strong {
    font-size: var(--body);
  }
  .unit {
    font-size: 0.8125rem;
  }
  .word {
    display: inline-block;
    min-width: 2.75rem;
    color: var(--ink-soft);
    text-align: end;
  }
  [data-level='good'] .word {
    color: var(--accent-strong);
    font-weight: 600;
  }
  [data-level='low'] .word {
    color: var(--warn);
  }
  .track {
    grid-column: 1 / -1;
    display: block;
  }
  .rail {
    fill: var(--line);
  }
  .band {
    fill: var(--accent-soft);
    stroke: var(--line);
  }
  .fill {
    fill: var(--edge);
    transition: width 300ms;
  }
  [data-level='good'] .fill {
    fill: var(--accent);
  }
  [data-level='low'] .fill {
    fill: var(--warn);
  }
  .about {
    color: var(--ink-soft);
    font-size: 0.8125rem;
    line-height: 1.4;
  }
</style>
