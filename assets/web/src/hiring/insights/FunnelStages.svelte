<!-- How many candidates reach each stage, and how long they stay in it. -->
<script lang="ts">
  import { number, percent } from '../../formats.ts';
  import { duration } from './duration.ts';
  import { insights } from '#messages';
  import type { Funnel, FunnelStep } from './api.ts';
  import Bar from './Bar.svelte';
  import FigureTable from './FigureTable.svelte';
  import Finding from './Finding.svelte';

  let { steps, total }: Pick<Funnel, 'steps' | 'total'> = $props();
  const s = insights.funnel;

  const titleOf = (step: FunnelStep): string => step.title ?? s.steps[step.kind];
  const hoursOf = (step: FunnelStep): number => step.mean_hours ?? 0;
  const figures = (step: FunnelStep): (string | null)[] => [
    percent(step.reached / total.applied),
    step.kind === 'hired' ? null : number(step.active),
    step.mean_hours === null ? null : duration(step.mean_hours),
  ];

  let slowest = $derived(steps.reduce((a, b) => (hoursOf(b) > hoursOf(a) ? b : a)));
</script>

<Finding
  text={s.finding({ applied: total.applied, interviewed: total.interviewed, hired: total.hired })}
  notes={[
    total.hours_to_hire !== null && s.timeToHire({ time: duration(total.hours_to_hire) }),
    hoursOf(slowest) > 0 &&
      s.slowest({ stage: titleOf(slowest), time: duration(hoursOf(slowest)) }),
  ]}
/>
<FigureTable
  label={s.stages}
  columns={[s.stage, s.reached, s.share, s.active, s.time]}
  rows={steps}
  {figures}
>
  {#snippet name(step)}{titleOf(step)}{/snippet}
  {#snippet bar(step)}<Bar
      text={number(step.reached)}
      to={step.reached / total.applied}
    />{/snippet}
</FigureTable>
