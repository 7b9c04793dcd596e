<!-- Numbers over the day. The legend says the latest of them, or those under the pointer or the arrow
     keys; all charts of a page point at the same time. -->
<script lang="ts">
  import { clock } from '../formats.ts';
  import { operation } from '#messages';
  import { areaOf, type Day, lineOf, type Series, ticksOf, topOf, turnsOf } from './day.ts';

  interface Props {
    title: string;
    // What there is to see, for whoever does not see it or has no time.
    told: string;
    day: Day;
    series: readonly Series[];
    // Where the scale ends, if it has an end of its own.
    top?: number;
    // The time that is pointed at.
    at: number | null;
  }
  let { title, told, day, series, top: end, at = $bindable() }: Props = $props();
  const s = operation.day;
  const uid = $props.id();
  const HEIGHT = 112;
  const SWATCHES = { area: 'M1 3h14v8H1z', line: 'M1 7h14', marks: 'M8 1v10' } as const;
  // The ends of the axis, within which a time is written beside its place and not below it.
  const EDGE = 0.06;
  let plot = $state<HTMLElement>();

  let last = $derived(day.rows.length - 1);
  let drawn = $derived(series.filter(({ shape }) => shape !== 'marks'));
  let marks = $derived(series.filter(({ shape }) => shape === 'marks'));
  let top = $derived(end ?? topOf(drawn.flatMap(({ values }) => [...values])));
  // A time that has left the chart is pointed at no longer.
  let pointed = $derived(at === null ? -1 : day.rows.findIndex((row) => row.at === at));
  let shown = $derived(pointed < 0 ? last : pointed);
  const x = (n: number): string => `${((n / Math.max(1, last)) * 100).toFixed(2)}%`;
  const timeOf = (n: number): string => clock(new Date(day.rows[n]?.at ?? 0).toISOString());
  const said = (one: Series): string => {
    const value = one.values[shown] ?? null;
    return value === null ? s.unknown : one.say(value);
  };
  let readOut = $derived(
    [timeOf(shown), ...series.map((one) => `${one.name} ${said(one)}`)].join(', '),
  );
  function anchor(n: number): string {
    const share = n / Math.max(1, last);
    if (share < EDGE) return 'start';
    return share > 1 - EDGE ? 'end' : 'middle';
  }

  function point(event: PointerEvent): void {
    if (!plot) return;
    const { left, width } = plot.getBoundingClientRect();
    const n = Math.round(((event.clientX - left) / width) * last);
    at = day.rows[Math.min(last, Math.max(0, n))]?.at ?? null;
  }
  function slide(event: Event): void {
    at = day.rows[Number((event.currentTarget as HTMLInputElement).value)]?.at ?? null;
  }
</script>

<figure aria-labelledby="title-{uid}">
  <figcaption>
    <h3 id="title-{uid}">{title}</h3>
    <p class="small soft">{told}</p>
  </figcaption>
  <ul class="small number">
    <li>{pointed < 0 ? s.latest : s.pointed} <strong>{timeOf(shown)}</strong></li>
    {#each series as one (one.name)}
      <li>
        <svg class={one.shape} width="16" height="12" aria-hidden="true">
          <path d={SWATCHES[one.shape]} />
        </svg>
        {one.name}
        <strong>{said(one)}</strong>
      </li>
    {/each}
  </ul>
  <!-- The handlers only add the pointer; the slider inside is what the keyboard uses. -->
  <!-- svelte-ignore a11y_no_static_element_interactions -->
  <div
    class="plot"
    bind:this={plot}
    onpointermove={point}
    onpointerdown={point}
    onpointerleave={() => (at = null)}
  >
    <svg width="100%" height={HEIGHT} aria-hidden="true">
      <line class="grid" x1="0" x2="100%" y1="0.5" y2="0.5" />
      <line class="grid" x1="0" x2="100%" y1={HEIGHT / 2} y2={HEIGHT / 2} />
      <line class="grid" x1="0" x2="100%" y1={HEIGHT - 0.5} y2={HEIGHT - 0.5} />
      {#each turnsOf(day.rows) as n (n)}
        <line class="turn" x1={x(n)} x2={x(n)} y1="0" y2={HEIGHT} />
      {/each}
      <svg width="100%" height={HEIGHT} viewBox="0 0 {Math.max(1, last)} 100" preserveAspectRatio="none">
        {#each drawn as one (one.name)}
          {#if one.shape === 'area'}<path class="below" d={areaOf(one.values, top)} />{/if}
          <path class={one.shape} d={lineOf(one.values, top)} />
        {/each}
      </svg>
      {#each marks as one (one.name)}
        {#each one.values as value, n (n)}
          {#if value}<line class="marks" x1={x(n)} x2={x(n)} y1={HEIGHT - 14} y2={HEIGHT} />{/if}
        {/each}
      {/each}
      {#if pointed >= 0}
        <line class="pointer" x1={x(pointed)} x2={x(pointed)} y1="0" y2={HEIGHT} />
      {/if}
      <text class="top" x="0" y="15">{drawn[0]?.say(top) ?? ''}</text>
    </svg>
    <!-- It brings arrow keys, Home and End, and tells the numbers to screen readers. -->
    <input
      type="range"
      min="0"
      max={last}
      step="1"
      value={shown}
      aria-labelledby="title-{uid}"
      aria-valuetext={readOut}
      oninput={slide}
      onfocus={() => (at ??= day.rows[last]?.at ?? null)}
      onblur={() => (at = null)}
    />
  </div>
  <svg class="axis" width="100%" height="18" aria-hidden="true">
    {#each ticksOf(day) as n (n)}
      <text x={x(n)} y="13" text-anchor={anchor(n)}>{timeOf(n)}</text>
    {/each}
  </svg>
</figure>

<style>
  figure {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    min-width: 0;
  }
  /* Each number has a line of its own: however long it is, the chart below stays where it is. */
  ul {
    display: grid;
    grid-template-columns: 4.5rem repeat(2, minmax(0, 1fr));
    gap: var(--s3);
    color: var(--ink-soft);
  }
  strong {
    display: block;
    overflow: hidden;
    color: var(--ink);
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  svg {
    display: block;
  }
  li svg {
    display: inline-block;
    vertical-align: -0.1em;
  }
  .plot {
    position: relative;
    touch-action: pan-y;
  }
  .plot:has(input:focus-visible) {
    outline: 3px solid var(--accent);
    outline-offset: 3px;
    border-radius: 4px;
  }
  /* The pointer goes through it, for it would put its knob elsewhere than the pointer is. */
  input {
    position: absolute;
    inset: 0;
    width: 100%;
    height: 100%;
    margin: 0;
    opacity: 0;
    pointer-events: none;
  }
  .grid {
    stroke: var(--line);
  }
  path {
    fill: none;
    stroke-width: 2;
    stroke-linecap: round;
    stroke-linejoin: round;
    vector-effect: non-scaling-stroke;
  }
  path.area,
  .area path {
    stroke: var(--accent);
  }
  .below,
  .area path {
    fill: var(--accent-soft);
  }
  path.line {
    stroke: var(--ink-soft);
    stroke-width: 1.5;
  }
  .line path {
    stroke: var(--ink-soft);
  }
  .marks,
  .marks path {
    stroke: var(--bad);
    stroke-width: 3;
  }
  .turn {
    stroke: var(--edge);
    stroke-dasharray: 3 4;
  }
  .pointer {
    stroke: var(--ink);
  }
  text {
    fill: var(--ink-soft);
    font-size: 0.75rem;
  }
  .top {
    paint-order: stroke;
    stroke: var(--card);
    stroke-width: 3;
  }
</style>
