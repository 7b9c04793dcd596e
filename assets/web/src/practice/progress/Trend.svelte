<!-- The share of key points confirmed in each finished practice, except retries and very short ones. -->
<script lang="ts">
  import { percent } from '../../formats.ts';
  import Lines from '../../parts/Lines.svelte';
  import { session } from '../../session.svelte.ts';
  import type { PracticeHistory } from '../api/start.ts';
  import { recentDay } from '../start/recentDay.ts';
  import { progressText as s } from '#messages';

  let { history, checksContent }: { history: PracticeHistory; checksContent: boolean } = $props();
  const TICKS = [1, 0.5, 0];

  let finished = $derived(history.items.filter(({ state }) => state === 'finished'));
  let points = $derived(
    finished
      .flatMap(({ title, totals, comparable, finished_at, created_at }) => {
        if (!comparable || !totals || totals.points === 0) return [];
        const day = recentDay(finished_at ?? created_at);
        return { title, day, claimed: totals.claimed, share: totals.confirmed / totals.points };
      })
      .reverse(),
  );
  let first = $derived(points[0]);
  let last = $derived(points.at(-1));
  let whyEmpty = $derived.by(() => {
    if (!checksContent) return s.noModel;
    return finished.some(({ answered, totals }) => answered > 0 && !totals)
      ? s.noneChecked
      : s.noneFinished;
  });
</script>

{#if first && last}
  <section class="card" aria-labelledby="trend">
    <div>
      <h2 class="eyebrow" id="trend">{s.trend}</h2>
      <p class="latest number">{percent(last.share)}</p>
      <p class="soft title">{s.latest({ title: last.title })}</p>
      <p class="small soft">{s.trendAbout}</p>
      {#if last.claimed > 0}<p class="small soft">{s.claimed({ count: last.claimed })}</p>{/if}
    </div>
    {#if points.length > 1}
      <div class="chart small soft">
        <div class="ticks number" aria-hidden="true">
          {#each TICKS as tick (tick)}<span>{percent(tick)}</span>{/each}
        </div>
        <Lines
          values={points.map(({ share }) => share)}
          from={0}
          to={1}
          label={s.chart({
            count: points.length,
            first: percent(first.share),
            last: percent(last.share),
          })}
        />
        <div class="days">
          <span>{first.day}</span>
          {#if history.next}<span>{s.latestOnly({ count: history.items.length })}</span>{/if}
          <span>{last.day}</span>
        </div>
      </div>
    {:else}
      <p class="soft waiting">{s.onlyOne}</p>
    {/if}
  </section>
{:else}
  <div class="stack tight">
    <h2>{s.noTrend}</h2>
    <p class="soft">
      {whyEmpty}
      {#if !checksContent && session.me?.role === 'admin'}<a href="/operation#models">
          {s.install}
        </a>{/if}
    </p>
  </div>
{/if}

<style>
  section {
    display: grid;
    gap: var(--s4) var(--s6);
  }
  .latest {
    font-size: 1.75rem;
    font-weight: 640;
    letter-spacing: -0.03em;
  }
  .title {
    overflow-wrap: anywhere;
  }
  .waiting {
    place-self: center;
  }
  .chart {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    gap: var(--s1) var(--s2);
  }
  /* A label is as high as twice the chart's padding, which centres it on its grid line. */
  .ticks {
    display: flex;
    flex-direction: column;
    justify-content: space-between;
    line-height: 16px;
    text-align: end;
  }
  .days {
    display: flex;
    grid-column: 2;
    justify-content: space-between;
    gap: var(--s3);
  }
  @media (min-width: 44rem) {
    section {
      grid-template-columns: 13rem minmax(0, 1fr);
    }
  }
</style>
