<!-- A report behind a share link: the same pages, read only, no account needed. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { ApiError, saying } from '../api/client.ts';
  import { reviewApi } from '../practice/api/review.ts';
  import { api } from '../api/routes.ts';
  import type { Report } from '../api/types.ts';
  import { date } from '../formats.ts';
  import { sharedTitle, subtitle } from '../practice/review/heading.ts';
  import Lazy from '../ui/Lazy.svelte';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Print from '../parts/Print.svelte';
  import { hasReview } from '../shared/scores/figures.ts';
  import { ReviewLoader } from '../practice/review/loader.svelte.ts';
  import PracticeReport from '../practice/review/PracticeReport.svelte';
  import { hashToken } from '../router.svelte.ts';
  import { reportText, t } from '#messages';

  let report = $state.raw<Report | null>(null);
  let gone = $state(false);
  let trouble = $state('');
  const loader = new ReviewLoader();
  let isReviewed = $derived(report !== null && hasReview(report));
  let owner = $derived(loader.review?.owner_name ?? null);

  onMount(() => void read());
  $effect(() => {
    if (report?.kind !== 'practice') return undefined;
    return untrack(() => loader.watch(() => reviewApi.shared(hashToken())));
  });

  async function read(): Promise<void> {
    trouble = '';
    const token = hashToken();
    if (!token) return void (gone = true);
    try {
      report = await api.shared(token);
    } catch (error) {
      gone = error instanceof ApiError && error.status === 404;
      if (!gone) trouble = saying(error);
    }
  }
</script>

<div class="stack wide">
  {#if gone}
    <PageHead title={reportText.shared.gone} about={reportText.shared.goneAbout} />
  {:else}
    <PageHead
      title={sharedTitle(owner, report?.role ?? null)}
      {...report ? { about: loader.review ? subtitle(loader.review) : date(report.finished_at) } : {}}
    >
      {#if report}<Print />{/if}
    </PageHead>
    {#if report && isReviewed && loader.review}
      <PracticeReport review={loader.review} {report} />
    {:else if loader.problem}
      <Notice kind="bad" text={loader.problem} />
    {:else if report && !isReviewed}
      <Lazy load={() => import('../interview/report/InterviewReport.svelte')}>
        {#snippet children(View)}{#if report}<View {report} />{/if}{/snippet}
      </Lazy>
    {:else if trouble}
      <Notice kind="bad" text={trouble}>
        <button class="button" type="button" onclick={read}>{t.retry}</button>
      </Notice>
    {:else}
      <p class="soft" role="status">{t.loading}</p>
    {/if}
  {/if}
</div>
