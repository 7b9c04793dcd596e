<!-- How far interviewers agree, for managers and admins. Nobody is ranked: people stand in the order
     of their names. -->
<script lang="ts">
  import { saying } from '../api/client.ts';
  import { type Estimate, hiring, type Reliability, type WholeKit } from '../api/hiring.ts';
  import { exact, figure, number } from '../formats.ts';
  import Notice from '../parts/Notice.svelte';
  import Wide from '../parts/Wide.svelte';
  import { debrief, sentence } from '../strings/debrief.ts';
  import { incomplete } from '../strings/incomplete.ts';
  import { t } from '../strings.ts';
  import { filterOf, keepFilters } from './address.ts';
  import { allowed } from './allowed.ts';
  import Interval from './Interval.svelte';
  import { bandOf, isSure, monthsBefore, RELIABLE, TENTATIVE, wayOf } from './measures.ts';

  const s = debrief.agreement;
  const uid = $props.id();
  const PERIODS = ['', '3', '12'] as const;
  const MARKS = [
    { at: TENTATIVE, name: exact(TENTATIVE), anchor: 'end' },
    { at: RELIABLE, name: number(RELIABLE), anchor: 'start' },
  ] as const;

  let kits = $state.raw<readonly WholeKit[]>([]);
  let kit = $state(filterOf('kit'));
  let months = $state(PERIODS.find((period) => period === filterOf('months')) ?? '');
  let found = $state.raw<Reliability | null>(null);
  let refused = $state(false);
  let trouble = $state('');
  let asked = 0;

  async function read(): Promise<void> {
    const turn = ++asked;
    trouble = '';
    keepFilters({ kit, months });
    const filter = {
      ...(kit ? { kit_id: kit } : {}),
      ...(months ? { from: monthsBefore(new Date(), Number(months)) } : {}),
    };
    try {
      const now = await allowed(hiring.reliability(filter));
      // An earlier choice may answer later.
      if (turn === asked) [found, refused] = [now, now === null];
    } catch (error) {
      if (turn === asked) trouble = saying(error);
    }
  }
  async function readKits(): Promise<void> {
    kits = (await hiring.kits()).items.sort((a, b) => a.title.localeCompare(b.title));
  }
  void read();
  // Without them everything can be seen, only not by kit.
  void readKits().catch(() => undefined);

  let people = $derived(
    [...(found?.interviewers ?? [])].sort((a, b) => a.display_name.localeCompare(b.display_name)),
  );
  let shown = $derived(kits.some((one) => one.id === kit) || kit === '');
</script>

{#snippet measure(name: string, model: string, estimate: Estimate)}
  <div class="measure">
    <p>
      <strong>{name}</strong>
      {#if model}<span class="small soft">{model}</span>{/if}
    </p>
    {#if estimate.value === null}
      <p class="soft">{s.unknown}</p>
    {:else}
      <p class="number">
        <strong>{figure(estimate.value)}</strong>
        {#if estimate.low !== null && estimate.high !== null}
          <span class="small soft">{s.interval(figure(estimate.low), figure(estimate.high))}</span>
        {/if}
      </p>
      <div class="picture"><Interval {estimate} from={0} to={1} marks={MARKS} /></div>
    {/if}
  </div>
{/snippet}

{#if !refused}
  <section class="card stack" aria-labelledby="all">
    <h2 id="all">{s.all}</h2>
    <div class="row no-print">
      <div class="filter">
        <label for="kit-{uid}">{s.kit}</label>
        <select class="input" id="kit-{uid}" bind:value={kit} onchange={read}>
          <option value="">{s.kits}</option>
          {#if !shown}<option value={kit}>{kit}</option>{/if}
          {#each kits as one (one.id)}<option value={one.id}>{one.title}</option>{/each}
        </select>
      </div>
      <div class="filter">
        <label for="period-{uid}">{s.period}</label>
        <select class="input" id="period-{uid}" bind:value={months} onchange={read}>
          {#each PERIODS as period (period)}
            <option value={period}>{s.periods[period]}</option>
          {/each}
        </select>
      </div>
    </div>
    {#if trouble}
      <Notice kind="bad" text={trouble}>
        <button class="button" type="button" onclick={read}>{t.retry}</button>
      </Notice>
    {:else if !found}
      <p class="soft" role="status">{t.loading}</p>
    {:else if !found.enough || found.alpha.value === null}
      <p role="status">{sentence(found.why)}</p>
    {:else}
      {@const band = bandOf(found.alpha.value)}
      <p class="lead" role="status" data-band={band}>
        {s.means[band]}{isSure(found.alpha) ? s.sure : s.unsure}
      </p>
      {#if band !== 'reliable'}
        <p class="no-print">
          <a class="button primary" href={kit ? `/kits/${kit}` : '/kits'}>{s.levels}</a>
        </p>
      {/if}
      <p class="small soft">{s.from(found.n_ratings, found.n_interviews)}</p>
    {/if}
    {#if !trouble && found?.complete === false}
      <p class="small soft">{incomplete.agreement}</p>
    {/if}
    {#if !trouble && people.length > 0}
      <h3 id="people">{s.people}</h3>
      <p class="small soft">{s.peopleAbout}</p>
      <Wide by="people">
        <table>
          <thead>
            <tr>
              <th scope="col">{s.name}</th>
              <th scope="col" class="end">{s.ratings}</th>
              <th scope="col" colspan="2">{s.lean}</th>
            </tr>
          </thead>
          <tbody>
            {#each people as one (one.person_id)}
              {@const { value } = one.severity}
              <tr>
                <th scope="row">{one.display_name}</th>
                <td class="number end">{one.n_ratings}</td>
                <td class="number">
                  {value === null ? s.unknown : s.leanIs(Math.abs(value), wayOf(value))}
                </td>
                <td class="drawn"
                  ><Interval estimate={one.severity} from={-2} to={2} marks={[{ at: 0 }]} /></td
                >
              </tr>
            {/each}
          </tbody>
        </table>
      </Wide>
    {/if}
    {#if !trouble && found?.enough && found.alpha.value !== null}
      <details>
        <summary>{s.figures}</summary>
        <div class="stack">
          {@render measure(s.alpha, '', found.alpha)}
          {@render measure(s.icc, found.icc.model, found.icc)}
          {@render measure(s.iccMean, found.icc_k.model, found.icc_k)}
          <p class="small soft">{s.marks}</p>
        </div>
      </details>
    {/if}
  </section>
{/if}

<style>
  .filter {
    display: flex;
    flex: 0 1 16rem;
    flex-direction: column;
    gap: 0.375rem;
    min-width: 0;
  }
  label {
    font-weight: 560;
  }
  .lead {
    font-size: var(--lead);
  }
  summary {
    min-height: var(--target);
    align-content: center;
  }
  .measure {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 14rem), 1fr));
    gap: var(--s2) var(--s4);
    align-items: start;
  }
  .measure .small {
    display: block;
  }
  tbody th {
    color: var(--ink);
  }
  .drawn {
    width: 40%;
  }
  /* The words beside it say the same. */
  @media screen and (max-width: 40rem) {
    .drawn {
      display: none;
    }
  }
</style>
