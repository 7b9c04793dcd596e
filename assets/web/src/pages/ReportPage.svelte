<!-- The report of one's own interview, with what its owner may do with it. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { ApiError, saying } from '../api/client.ts';
  import type { Cards } from '../api/hiring.ts';
  import { reviewApi, type Coaching, type ReviewedAnswer } from '../practice/api/review.ts';
  import { api } from '../api/routes.ts';
  import type { Interview, Reading, Report } from '../api/types.ts';
  import { register } from '../commands.svelte.ts';
  import { date } from '../formats.ts';
  import Menu from '../parts/Menu.svelte';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Print from '../parts/Print.svelte';
  import Feedback from '../report/Feedback.svelte';
  import Lazy from '../ui/Lazy.svelte';
  import MarkdownDialog from '../report/MarkdownDialog.svelte';
  import { hasReview } from '../shared/scores/figures.ts';
  import DeleteAttempt from '../practice/deletion/DeleteAttempt.svelte';
  import DeletePractice from '../practice/deletion/DeletePractice.svelte';
  import { questionsOrigin } from '../practice/questions/origin.ts';
  import { deletionText, reportText, reviewText, startText, t } from '#messages';
  import { go } from '../router.svelte.ts';
  import ActionMenu from '../ui/ActionMenu.svelte';
  import Loaded from '../ui/Loaded.svelte';
  import { Resource } from '../ui/resource.svelte.ts';
  import { subtitle } from '../practice/review/heading.ts';
  import { ReviewLoader } from '../practice/review/loader.svelte.ts';
  import PracticeReport from '../practice/review/PracticeReport.svelte';
  import PractiseNext from '../practice/review/PractiseNext.svelte';
  import { session } from '../session.svelte.ts';

  let { id }: { id: string } = $props();
  const DOCUMENTS = ['md', 'html'] as const;
  // A report follows the end of the interview within five seconds; then there is none to wait for.
  const POLL_MS = 1500;
  const POLLS_MAX = 20;

  let report = $state.raw<Report | null>(null);
  let interview = $state.raw<Interview | null>(null);
  let readings = $state.raw<Readonly<Record<string, Reading>>>({});
  let trouble = $state('');
  let missing = $state(false);
  let early = $state(false);
  // Scorecards that come before the report of a live interview.
  let closed = $state.raw<Cards | null>(null);
  let sharing = $state(false);
  let copying = $state(false);
  let deleting = $state.raw<ReviewedAnswer | 'practice' | null>(null);
  let origin = $derived(questionsOrigin(id));

  let name = $derived(interview?.title ?? report?.role ?? (report ? reportText.report.practice : ''));
  const loader = new ReviewLoader();
  let coaching = $state.raw<Resource<Coaching> | null>(null);
  let coached = $derived(coaching?.value ?? null);
  // A member's next step depends on the assignment, so their report waits for it.
  let review = $derived(session.me?.has_groups && coaching?.settled === false ? null : loader.review);
  let startProblem = $state('');
  let isOwn = $derived(interview === null || interview.owner === session.me?.id);
  let isUnfinished = $derived(!report && isOwn && interview?.kind === 'practice' && interview.state === 'live');
  let isReviewed = $derived(report ? hasReview(report) : isUnfinished);
  // A mock interview gives no feedback before its end.
  let soFar = $derived(isUnfinished && review?.style === 'coached' && review.answers.length > 0 ? review : null);
  let canShare = $derived(report !== null && report.kind !== 'live');
  // A practice's JSON and CSV have a score, and are only for programs.
  let formats = $derived(report?.kind === 'live' ? (['json', 'csv', ...DOCUMENTS] as const) : DOCUMENTS);
  let title = $derived(name ? reportText.report.titleOf({ name }) : reportText.report.title);

  $effect(() => (isReviewed ? untrack(() => loader.watch(() => reviewApi.own(id))) : undefined));
  // Also without a group: comments stay after leaving one.
  $effect(() => {
    coaching = isReviewed && isOwn ? untrack(() => new Resource(() => reviewApi.coaching(id))) : null;
  });
  // The server rebuilds the report when the checks end and when an inconsistency is dismissed.
  let revision = $derived(
    review && `${review.pending > 0} ${review.conflicts.filter((one) => one.dismissed).length}`,
  );
  let shownRevision: string | null = null;
  $effect(() => {
    if (shownRevision !== null) untrack(() => void read(id, () => true));
    shownRevision = revision;
  });
  onMount(() => {
    let alive = true;
    void read(
      untrack(() => id),
      () => alive,
    );
    const forget = register([
      { id: 'share', label: t.keys.share, keys: ['s'], run: () => canShare && (sharing = true) },
    ]);
    return () => {
      alive = false;
      forget();
    };
  });

  function leave(): void {
    go(origin ?? '/progress', { replace: true });
  }
  // The practice is gone if that was its last answer.
  async function attemptDeleted(): Promise<void> {
    await opened();
    if (missing) leave();
    else await refresh();
  }
  async function refresh(): Promise<void> {
    await Promise.all([loader.refresh(), coaching?.load()]);
  }
  async function opened(): Promise<void> {
    closed = null;
    await read(id, () => true);
    document.querySelector<HTMLElement>('h1')?.focus();
  }
  async function read(of: string, alive: () => boolean): Promise<void> {
    trouble = '';
    void api.interview(of).then(
      (found) => (interview = found),
      () => undefined,
    );
    void api.readings(of).then(
      ({ items }) => {
        const read = items.flatMap((one) => (one.reading ? [[one.answer_id, one.reading]] : []));
        readings = Object.fromEntries(read) as typeof readings;
      },
      () => undefined,
    );
    for (let poll = 0; poll < POLLS_MAX && alive(); poll += 1) {
      try {
        report = await api.report(of);
        early = false;
        return;
      } catch (error) {
        if (!(error instanceof ApiError) || error.code !== 'conflict.state') {
          missing = error instanceof ApiError && error.status === 404;
          const denied = error instanceof ApiError && error.status === 403;
          const cards = async () => (await import('../api/hiring.ts')).hiring.cards(of);
          closed = denied ? await cards().catch(() => null) : null;
          trouble = missing ? t.missing.about : saying(error);
          return;
        }
      }
      early = true;
      await new Promise((done) => setTimeout(done, POLL_MS));
    }
  }
</script>

<div class="stack wide">
  <PageHead
    title={(report && isReviewed) || soFar ? name : title}
    documentTitle={title}
    {...origin ? { back: { href: origin, label: reportText.report.toQuestions } } : {}}
    {...report || soFar ? { about: review ? subtitle(review) : date(report?.finished_at) } : {}}
  >
    {#if report}
      {#if canShare}
        <button class="button" type="button" onclick={() => (sharing = true)}>{reportText.report.share}</button>
      {/if}
      <Menu>
        {#snippet label()}{reportText.report.download}{/snippet}
        {#snippet children(close)}
          {#each formats as format (format)}
            <a class="item" href={api.exportUrl(id, format)} download onclick={close}
              >{reportText.report.formats[format]}</a
            >
          {/each}
          <button class="item" type="button" onclick={() => (close(), (copying = true))}
            >{reportText.report.markdown}</button
          >
          <Print look="item" />
        {/snippet}
      </Menu>
      {#if review && isOwn && !coached?.assignment?.open}
        {const mode = $derived(report.mode ?? '')}
        <PractiseNext {review} {mode} onproblem={(text) => (startProblem = text)} />
      {:else if !isReviewed && report.kind === 'practice'}
        <a class="button primary" href="/practise">{reviewText.practiseAgain}</a>
      {/if}
    {/if}
    {#if soFar}<a class="button primary" href="/rooms/{id}">{startText.resume}</a>{/if}
    {#if interview?.kind === 'practice' && isOwn}
      {const run = $derived(() => (deleting = 'practice'))}
      {const actions = $derived([{ label: deletionText.practice.action, danger: true, run }])}
      <ActionMenu name={deletionText.more} {actions} framed />
    {/if}
  </PageHead>
  {#if startProblem || loader.problem}
    <Notice kind="bad" text={startProblem || loader.problem} />
  {/if}
  {#if report && review}
    {const ondelete = $derived((answer: ReviewedAnswer) => (deleting = answer))}
    {const wasRead = $derived(coached?.comments.length || coached?.opened_by.length)}
    {#if coaching && (session.me?.has_groups || coached?.assignment || wasRead)}
      <Loaded resource={coaching}>
        {#snippet children(value)}
          <Lazy quiet load={() => import('../practice/groups/member/ReportCoaching.svelte')}>
            {#snippet children(Top)}<Top {review} coaching={value} onchanged={refresh} />{/snippet}
          </Lazy>
        {/snippet}
      </Loaded>
    {/if}
    {const own = $derived(isOwn ? loader : null)}
    <PracticeReport {review} {report} {readings} {own} coaching={coached} {ondelete} />
    {#if review.answers.some(({ feedback, pending }) => feedback.band && !feedback.by_coach && !pending)}
      <Feedback interview={id} />
    {/if}
  {:else if soFar}
    <PracticeReport review={soFar} report={null} own={loader} />
  {:else if report && isReviewed}
    {#if !loader.problem}<p class="soft" role="status">{t.loading}</p>{/if}
  {:else if report}
    <Lazy load={() => import('../interview/report/InterviewReport.svelte')}>
      {#snippet children(View)}{#if report}<View {report} {readings} />{/if}{/snippet}
    </Lazy>
    {#if interview?.kind === 'live'}
      {const live = $derived(interview)}
      <Lazy quiet load={() => import('../interview/report/ReportCode.svelte')}>
        {#snippet children(ReportCode)}<ReportCode interview={live} />{/snippet}
      </Lazy>
    {/if}
    <Feedback interview={id} />
  {:else if closed}
    <Lazy load={() => import('../interview/debrief/BlindScorecards.svelte')}>
      {#snippet children(Waiting)}
        {#if closed}<Waiting interview={id} cards={closed} onopened={opened} />{/if}
      {/snippet}
    </Lazy>
  {:else if trouble}
    <Notice kind="bad" text={trouble}>
      {#if missing}<a class="button" href="/">{t.missing.home}</a>
      {:else}<button class="button" type="button" onclick={() => read(id, () => true)}
          >{t.retry}</button
        >{/if}
    </Notice>
  {:else if early}
    <section class="stack" role="status">
      <h2>{reportText.report.notReady}</h2>
      <p class="soft">{reportText.report.notReadyAbout}</p>
      <p><a class="button" href="/rooms/{id}">{reportText.report.toRoom}</a></p>
    </section>
  {:else}
    <p class="soft" role="status">{t.loading}</p>
  {/if}
  <!-- Before the report may be read too: it is about the interviewers themselves. -->
  {#if interview?.kind === 'live' && interview.state === 'finished'}
    <Lazy load={() => import('../report/Interviewer.svelte')}>
      {#snippet children(Interviewer)}<Interviewer interview={id} />{/snippet}
    </Lazy>
  {/if}
</div>

{#if sharing}
  <Lazy load={() => import('../practice/share/ShareDialog.svelte')}>
    {#snippet children(Share)}<Share interviewId={id} onclose={() => (sharing = false)} />{/snippet}
  </Lazy>
{/if}
{#if deleting === 'practice'}
  <DeletePractice interviewId={id} title={name} ondeleted={leave} onclose={() => (deleting = null)} />
{:else if deleting}
  <DeleteAttempt
    interviewId={id}
    answerId={deleting.answer_id}
    question={deleting.question}
    ondeleted={attemptDeleted}
    onclose={() => (deleting = null)}
  />
{/if}
<MarkdownDialog bind:open={copying} interview={id} />
