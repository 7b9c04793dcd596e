<!-- Whether any group is selected less often, the rate of each group, and the impact ratios. -->
<script lang="ts">
  import type { Fairness } from '../../api/hiring.ts';
  import { FOUR_FIFTHS, spans } from '../../debrief/measures.ts';
  import { figure, percent } from '../../formats.ts';
  import { insights, t, surveyText } from '#messages';
  import Badge from '../../ui/Badge.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import Bar from './Bar.svelte';
  import { withInterval } from './estimate.ts';
  import FigureTable from './FigureTable.svelte';
  import Finding from './Finding.svelte';
  import { lookUp } from '../../lib/names.ts';
  import { groupName } from './groupName.ts';

  let { report }: { report: Fairness } = $props();
  const s = insights.fairness;

  let tables = $derived(
    report.tables.map((table) => ({
      ...table,
      title: lookUp(surveyText.topics, table.id) ?? table.title,
      rows: table.rows.map((row) => ({ ...row, group: groupName(row.group) })),
    })),
  );
  let shown = $derived(tables.filter(({ rows }) => rows.length > 0));
  let hidden = $derived(tables.filter(({ rows }) => rows.length === 0));
  let groups = $derived(shown.flatMap(({ rows }) => rows));
  let lower = $derived(groups.filter((row) => row.below_four_fifths));
  let mayBeChance = $derived(lower.every(({ ratio }) => ratio && spans(ratio, FOUR_FIFTHS)));
  let basis = $derived([
    s.basis({ n: report.n }),
    report.unknown > 0 && s.unanswered({ n: report.unknown }),
  ]);
</script>

{#if lower.length > 0}
  <Finding
    text={s.lower({ count: lower.length, group: lower.map(({ group }) => group) })}
    tone="warn"
    notes={[mayBeChance && s.chance, s.review, ...basis]}
  />
{:else if groups.some(({ selected }) => selected > 0)}
  <Finding text={s.similar} tone="good" notes={basis} />
{:else}
  <Finding text={s.noneSelected} notes={basis} />
{/if}
{#each shown as { id, title, rows, left_out } (id)}
  <section>
    <h2>{title}</h2>
    <FigureTable
      label={title}
      columns={Object.values(s.columns)}
      {rows}
      figures={({ selected, n }) => [s.of({ selected, total: n })]}
    >
      {#snippet name(row)}
        <span class="row">
          {row.group}
          {#if row.below_four_fifths}<Badge tone="warn">{s.below}</Badge>{/if}
        </span>
      {/snippet}
      {#snippet bar({ selected, n, below_four_fifths: isLow })}
        <Bar text={percent(selected / n)} to={selected / n} tone={isLow ? 'warn' : 'info'} />
      {/snippet}
    </FigureTable>
    {#if left_out > 0}<p class="small soft">{s.leftOut({ n: left_out })}</p>{/if}
  </section>
{/each}
{#if hidden.length > 0}<p class="small soft">
    {s.hidden({ tables: hidden.map(({ title }) => t.quoted({ text: title })) })}
  </p>{/if}
<Disclosure title={insights.statistics}>
  <FigureTable
    label={insights.statistics}
    columns={Object.values(s.detailColumns)}
    rows={groups}
    figures={({ rate, ratio }) => [
      withInterval(rate, percent),
      ratio && withInterval(ratio, figure),
    ]}
  >
    {#snippet name({ group })}{group}{/snippet}
  </FigureTable>
  <p class="small soft">{s.method}</p>
  <p class="small soft">{s.law}</p>
</Disclosure>

<style>
  .row {
    gap: 0 var(--s2);
  }
</style>
