<!-- How one's own ratings lie beside those of others on the same candidates. -->
<script lang="ts">
  import { saying } from '../api/client.ts';
  import { hiring, type OwnRating } from '../api/hiring.ts';
  import { points } from '../formats.ts';
  import Notice from '../parts/Notice.svelte';
  import { debrief, sentence } from '../strings/debrief.ts';
  import { incomplete } from '../strings/incomplete.ts';
  import { t } from '../strings.ts';
  import Interval from './Interval.svelte';
  import { spans, wayOf } from './measures.ts';

  // For somebody who leads: whoever interviews nobody need not read that.
  let { quiet = false }: { quiet?: boolean } = $props();
  const s = debrief.agreement;
  let found = $state.raw<OwnRating | null>(null);
  let trouble = $state('');

  async function read(): Promise<void> {
    trouble = '';
    try {
      found = await hiring.ownRating();
    } catch (error) {
      trouble = saying(error);
    }
  }
  void read();
</script>

{#if !quiet || (found && found.n_interviews > 0)}
  <section class="card stack" aria-labelledby="own">
    <h2 id="own">{s.own}</h2>
    {#if trouble}
      <Notice kind="bad" text={trouble}>
        <button class="button" type="button" onclick={read}>{t.retry}</button>
      </Notice>
    {:else if !found}
      <p class="soft" role="status">{t.loading}</p>
    {:else if !found.enough || found.severity.value === null}
      <p>{sentence(found.why)}</p>
    {:else}
      {@const value = found.severity.value}
      {@const { low, high } = found.severity}
      {@const way = wayOf(value)}
      <p class="lead" data-way={way}>{s.ownIs(Math.abs(value), way)}</p>
      <div class="picture">
        <Interval estimate={found.severity} from={-2} to={2} marks={[{ at: 0, name: s.others }]} />
      </div>
      <p class="small soft">
        {#if way !== 'same' && spans(found.severity, 0)}{s.chance}{/if}
        {s.from(found.n_ratings, found.n_interviews)}
        {#if !found.complete}{incomplete.ownRatings}{/if}
      </p>
      {#if low !== null && high !== null}
        <details class="small">
          <summary>{s.figures}</summary>
          <p>{s.intervalIs(points(low), points(high))}</p>
        </details>
      {/if}
    {/if}
  </section>
{/if}

<style>
  .lead {
    font-size: var(--lead);
  }
  summary {
    min-height: var(--target);
    align-content: center;
  }
  .picture {
    max-width: 32rem;
  }
</style>
