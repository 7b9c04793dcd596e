<!-- Everything about one candidate that the viewer may see. -->
<script lang="ts">
  import { type Candidate, candidates } from '../api/candidates.ts';
  import { ApiError, saying } from '../api/client.ts';
  import ApplicationPicker from '../candidates/ApplicationPicker.svelte';
  import Comments from '../candidates/Comments.svelte';
  import CvCard from '../candidates/CvCard.svelte';
  import Details from '../candidates/Details.svelte';
  import EditDetails from '../candidates/EditDetails.svelte';
  import Interview from '../candidates/Interview.svelte';
  import Timeline from '../candidates/Timeline.svelte';
  import { announce } from '../parts/announce.svelte.ts';
  import Modal from '../parts/Modal.svelte';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import { candidateText as s } from '../strings/candidates.ts';
  import { t } from '../strings.ts';

  let { id }: { id: string } = $props();
  let candidate = $state.raw<Candidate | null>(null);
  let problem = $state('');
  let isMissing = $state(false);
  let editing = $state(false);
  let shown = $derived(candidate?.position_id);
  // Only the history is left of them.
  let isFormer = $derived(candidate?.applications.length === 0 && !candidate.interviews.length);
  let openPosition = $derived(
    candidate?.applications.find((one) => !one.closed_at && one.stage === 'to_schedule'),
  );
  let position = new URLSearchParams(location.search).get('position');

  async function load(): Promise<void> {
    const position_id = position;
    problem = '';
    try {
      const found = await candidates.show({ id, position_id });
      if (position_id === position) candidate = found;
    } catch (error) {
      isMissing = error instanceof ApiError && error.status === 404;
      // The link may be to an application that is gone or hidden, while others are not.
      if (isMissing && position_id) return pick(null);
      candidate = null;
      problem = isMissing ? s.missing : saying(error);
    }
  }
  void load();

  function pick(wanted: string | null): Promise<void> {
    position = wanted;
    history.replaceState(history.state, '', wanted ? `?position=${wanted}` : location.pathname);
    return load();
  }

  function closeForm(saved: boolean): void {
    editing = false;
    if (saved) announce(s.details.saved);
  }
</script>

<div class="stack page">
  <PageHead title={candidate?.display_name ?? s.title}>
    {#if candidate?.details}
      <button class="button" type="button" onclick={() => (editing = true)}>{s.details.edit}</button>
    {/if}
  </PageHead>
  {#if candidate}
    {#if candidate.applications.length > 1}<ApplicationPicker {candidate} onpick={pick} />{/if}
    <div class="columns">
      {#if candidate.details}<Details {candidate} details={candidate.details} />{/if}
      <div class="stack main">
        <section class="card stack" aria-labelledby="interviews">
          <h2 id="interviews">{s.interviews.title}</h2>
          {#if candidate.interviews.length > 0}
            <ul class="stack">
              {#each candidate.interviews as interview (interview.interview_id)}
                <Interview {interview} onheld={load} />
              {/each}
            </ul>
            {#if candidate.more_interviews}<p class="soft">{s.interviews.more}</p>{/if}
          {:else}
            <p class="soft">{isFormer ? s.former : s.interviews.none}</p>
            {#if openPosition}
              {@const find = encodeURIComponent(candidate.email ?? '')}
              <p>
                <a class="button primary" href="/positions/{openPosition.position_id}?find={find}">
                  {s.interviews.schedule(openPosition.title)}
                </a>
              </p>
            {/if}
          {/if}
        </section>
        {#key shown}{#if !isFormer}<CvCard bind:candidate />{/if}{/key}
        {#if candidate.details}<Comments bind:candidate />{/if}
      </div>
      <Timeline events={candidate.timeline} />
    </div>
    <Modal bind:open={editing} title={s.details.edit}>
      {#if candidate.details}
        <EditDetails bind:candidate details={candidate.details} onclose={closeForm} />
      {/if}
    </Modal>
  {:else if problem}
    <Notice kind="bad" text={problem}>
      {#if !isMissing}<button class="button" type="button" onclick={load}>{t.retry}</button>{/if}
    </Notice>
  {:else}
    <p class="soft" role="status">{t.loading}</p>
  {/if}
</div>

<style>
  .page {
    overflow-wrap: anywhere;
  }
  .page :global(.written) {
    white-space: pre-wrap;
  }
  .page :global(.entry) {
    padding-block-start: var(--s3);
    border-block-start: 1px solid var(--line);
  }
  .columns {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s4);
    align-items: start;
  }
  @media (min-width: 56rem) {
    .columns {
      grid-template: auto 1fr / 21rem minmax(0, 1fr);
    }
    .main {
      grid-area: 1 / 2 / 3;
    }
  }
</style>
