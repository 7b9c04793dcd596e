<!-- How far the candidates of each source or position got. -->
<script lang="ts" module>
  import type { FunnelCounts } from './api.ts';

  export interface Group {
    title: string;
    href?: string;
    counts: FunnelCounts;
  }
</script>

<script lang="ts">
  import { number } from '../../formats.ts';
  import { duration } from './duration.ts';
  import { insights } from '#messages';
  import Button from '../../ui/Button.svelte';
  import FigureTable from './FigureTable.svelte';

  let { title, column, groups }: { title: string; column: string; groups: Group[] } = $props();
  const s = insights.funnel;
  const ROWS_AT_FIRST = 10;

  let showsAll = $state(false);
  let rows = $derived(showsAll ? groups : groups.slice(0, ROWS_AT_FIRST));

  function figures({ counts }: Group): (string | null)[] {
    const { applied, interviewed, offers, hired, hours_to_hire: hours } = counts;
    const time = hours === null ? null : duration(hours);
    return [...[applied, interviewed, offers, hired].map(number), time];
  }
</script>

<section>
  <h2>{title}</h2>
  <FigureTable label={title} columns={[column, ...Object.values(s.counts)]} {rows} {figures}>
    {#snippet name(group)}
      {#if group.href}<a href={group.href}>{group.title}</a>{:else}{group.title}{/if}
    {/snippet}
  </FigureTable>
  {#if rows.length < groups.length}
    <Button onclick={() => (showsAll = true)}>{s.more({ n: groups.length })}</Button>
  {/if}
</section>

<style>
  a:not(:hover) {
    text-decoration: none;
  }
</style>
