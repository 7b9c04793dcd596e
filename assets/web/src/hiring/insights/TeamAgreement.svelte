<!-- How far all interviewers agree. They are listed by name, so that nobody is ranked. -->
<script lang="ts">
  import Users from '@lucide/svelte/icons/users';
  import { hiring } from '../../api/hiring.ts';
  import { bandOf, isSure, monthsBefore } from '../../debrief/measures.ts';
  import { figure, number, points } from '../../formats.ts';
  import PageHead from '../../parts/PageHead.svelte';
  import { queryParam } from '../../router.svelte.ts';
  import { incomplete, insights } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import DifferenceBar from './DifferenceBar.svelte';
  import { LATEST_INTERVIEWS, withInterval } from './estimate.ts';
  import FigureTable from './FigureTable.svelte';
  import Filter from './Filter.svelte';
  import { filtered } from './filtered.svelte.ts';
  import Finding from './Finding.svelte';
  import { inListOrder } from '../kits/order.ts';

  const s = insights.agreement;
  // The server's minimum of interviews with shared ratings.
  const SHARED_MIN = 20;
  const PERIODS = [
    ...['3', '12'].map((value) => ({ value, label: s.lastMonths({ n: Number(value) }) })),
    { value: 'all', label: insights.allTime },
  ];

  let kit = $derived(queryParam('kit') ?? '');
  let months = $derived(PERIODS.find(({ value }) => value === queryParam('months'))?.value ?? '');
  const kits = new Resource(hiring.kits);
  const report = filtered(
    () => [kit, months],
    () => {
      if (!months) return hiring.reliability({ kit_id: kit, latest: LATEST_INTERVIEWS });
      const period = months === 'all' ? {} : { from: monthsBefore(new Date(), Number(months)) };
      return hiring.reliability({ kit_id: kit, ...period });
    },
  );

  let kitOptions = $derived(
    inListOrder(kits.value?.items ?? []).map(({ id, title }) => ({ value: id, label: title })),
  );
  let people = $derived(
    [...(report.value?.interviewers ?? [])].sort((a, b) =>
      a.display_name.localeCompare(b.display_name),
    ),
  );
  let statistics = $derived.by((): { title: string; note: string; value: string }[] => {
    if (!report.value) return [];
    const { alpha, icc, icc_k: mean } = report.value;
    return [
      { title: s.alpha, note: '', value: withInterval(alpha, figure) },
      { title: s.icc, note: icc.model, value: withInterval(icc, figure) },
      { title: s.iccMean, note: mean.model, value: withInterval(mean, figure) },
      ...people.map(({ display_name: title, severity }) => ({
        title,
        note: s.meanDifference,
        value: withInterval(severity, points),
      })),
    ];
  });
</script>

<PageHead title={s.title}>
  <Filter name="kit" label={s.kit} all={s.allKits} options={kitOptions} bind:value={kit} />
  <Filter
    name="months"
    label={insights.period}
    all={s.latest({ n: LATEST_INTERVIEWS })}
    options={PERIODS}
    bind:value={months}
  />
</PageHead>
<Loaded resource={report}>
  {#snippet children({ enough, alpha, n_shared, n_ratings, n_interviews, complete })}
    {#if enough && alpha.value !== null}
      {const band = $derived(bandOf(alpha.value))}
      <Finding
        text={s.findings[band]}
        tone={band === 'reliable' ? 'good' : 'warn'}
        notes={[
          s.basis({ ratings: n_ratings, interviews: n_interviews }),
          !isSure(alpha) && s.unsure,
          !complete && months !== '' && incomplete.agreement,
        ]}
      >
        {#if band !== 'reliable'}
          <Button variant="primary" href={kit ? `/kits/${kit}` : '/kits'}>{s.clarify}</Button>
        {/if}
      </Finding>
    {:else}
      <EmptyState
        icon={Users}
        title={s.thin}
        text={n_shared < SHARED_MIN ? s.tooFew({ needed: SHARED_MIN, n: n_shared }) : s.allSame}
      >
        <Button href="/positions">{insights.toPositions}</Button>
      </EmptyState>
    {/if}
    {#if people.length > 0}
      <section>
        <h2>{s.people}</h2>
        <p class="small soft">{s.peopleAbout}</p>
        <FigureTable
          label={s.people}
          columns={Object.values(s.columns)}
          rows={people}
          figures={(person) => [number(person.n_ratings)]}
        >
          {#snippet name(person)}{person.display_name}{/snippet}
          {#snippet bar(person)}<DifferenceBar levels={person.severity.value} />{/snippet}
        </FigureTable>
      </section>
    {:else if enough}
      <p class="soft">{s.noPeople}</p>
    {/if}
    {#if enough || people.length > 0}
      <Disclosure title={insights.statistics}>
        <FigureTable
          label={insights.statistics}
          columns={Object.values(s.detailColumns)}
          rows={statistics}
          figures={({ value }) => [value]}
        >
          {#snippet name({ title, note })}{title}<span class="small soft">{note}</span>{/snippet}
        </FigureTable>
        <p class="small soft">{s.thresholds}</p>
      </Disclosure>
    {/if}
  {/snippet}
</Loaded>

<style>
  section {
    --value-width: 7.5rem;
  }
  span {
    display: block;
    font-weight: 400;
  }
</style>
