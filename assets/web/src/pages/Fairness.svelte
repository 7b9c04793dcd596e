<!-- Whether groups of candidates are selected alike, from answers that candidates gave freely. -->
<script lang="ts">
  import { saying } from '../api/client.ts';
  import { type Fairness, hiring, type PositionLine } from '../api/hiring.ts';
  import { allPages } from '../api/pages.ts';
  import { filterOf, keepFilters } from '../debrief/address.ts';
  import Rates from '../debrief/Rates.svelte';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import { debrief, sentence } from '../strings/debrief.ts';
  import { t } from '../strings.ts';

  const s = debrief.fairness;
  const uid = $props.id();

  let positions = $state.raw<readonly PositionLine[]>([]);
  let chosen = $state(filterOf('position'));
  let found = $state.raw<Fairness | null>(null);
  let trouble = $state('');
  let asked = 0;

  async function read(): Promise<void> {
    const turn = ++asked;
    trouble = '';
    keepFilters({ position: chosen });
    try {
      const now = await hiring.fairness(chosen || undefined);
      // An earlier choice may answer later.
      if (turn === asked) found = now;
    } catch (error) {
      if (turn === asked) trouble = saying(error);
    }
  }
  async function readPositions(): Promise<void> {
    positions = (await allPages(hiring.positions)).items;
  }
  void read();
  // Without them everything can be seen, only not by position.
  void readPositions().catch(() => undefined);

  let empty = $derived(
    (found?.tables ?? []).filter(({ rows }) => rows.length === 0).map(({ title }) => title),
  );
  let position = $derived(positions.find((one) => one.id === chosen));
  // Whether there can be no answers, because nobody is asked.
  let silent = $derived(
    chosen
      ? position?.asks_demographics === false
      : positions.length > 0 && positions.every((one) => !one.asks_demographics),
  );
</script>

<div class="stack wide">
  <PageHead title={s.title} about={s.about}>
    {#if found?.enough && !trouble}
      <a class="button" href={hiring.fairnessUrl(chosen || undefined)} download
        >{s.download}</a
      >
    {/if}
  </PageHead>
  <div class="filter no-print">
    <label for="position-{uid}">{s.position}</label>
    <select class="input" id="position-{uid}" bind:value={chosen} onchange={read}>
      <option value="">{s.positions}</option>
      {#if chosen && !position}<option value={chosen}>{s.this}</option>{/if}
      {#each positions as one (one.id)}<option value={one.id}>{one.title}</option>{/each}
    </select>
  </div>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      <button class="button" type="button" onclick={read}>{t.retry}</button>
    </Notice>
  {:else if !found}
    <p class="soft" role="status">{t.loading}</p>
  {:else if !found.enough}
    <section class="card stack" aria-labelledby="thin">
      <h2 id="thin">{s.thin}</h2>
      <p>{sentence(found.why)}</p>
      {#if silent}
        <p class="soft">{s.silent}</p>
        <p>
          <a class="button primary" href={chosen ? `/positions/${chosen}` : '/positions'}
            >{chosen ? s.toPosition : s.toPositions}</a
          >
        </p>
      {/if}
    </section>
  {:else}
    <p class="soft">{found.about}</p>
    {#each found.tables as table (table.id)}
      {#if table.rows.length > 0}<Rates {table} />{/if}
    {/each}
    {#if empty.length > 0}<p class="soft">{s.empty(empty)}</p>{/if}
    {#if found.unknown > 0}<p class="soft">{s.unknown(found.unknown)}</p>{/if}
    <p class="small soft">{s.rule}</p>
  {/if}
</div>

<style>
  .filter {
    display: flex;
    flex-direction: column;
    gap: 0.375rem;
    max-width: 24rem;
  }
  label {
    font-weight: 560;
  }
</style>
