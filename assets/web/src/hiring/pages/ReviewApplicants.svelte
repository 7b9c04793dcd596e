<!-- A position's new applicants, one at a time, in the whole window. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { ApiError } from '../../api/client.ts';
  import Notice from '../../parts/Notice.svelte';
  import { router } from '../../router.svelte.ts';
  import { pipeline } from '../../shared/api/pipeline.ts';
  import { positions, screeningText as s, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { frame } from '../../ui/frame.svelte.ts';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { toast } from '../../ui/toast.svelte.ts';
  import ApplicantView from '../review/ApplicantView.svelte';
  import DecisionBar from '../review/DecisionBar.svelte';
  import { Decisions } from '../review/decisions.svelte.ts';
  import { Queue } from '../review/queue.svelte.ts';
  import QueueEnd from '../review/QueueEnd.svelte';
  import ReviewHeader from '../review/ReviewHeader.svelte';
  import ReviewKeys from '../review/ReviewKeys.svelte';

  let { id: routeId }: { id: string } = $props();
  const id = untrack(() => routeId);
  const context = new Resource(() =>
    Promise.all([pipeline.position(id), pipeline.page(id, { limit: '1' })]).catch(
      (error: unknown) => {
        throw error instanceof ApiError && error.status === 404
          ? new Error(positions.missing)
          : error;
      },
    ),
  );
  let position = $derived(context.value?.[0]);
  let questions = $derived(context.value?.[1].questions ?? []);
  const queue = new Queue(id);
  const decisions = new Decisions(queue, () => position);
  let problem = $derived(context.problem || queue.problem || queue.current?.problem);

  $effect(() => {
    frame.hidden = true;
    return () => (frame.hidden = false);
  });
  $effect(() => {
    void router.visit;
    untrack(() => void queue.readAddress());
  });
  // A toast about the last applicant would cover the CV, and offer a second Undo.
  $effect(() => {
    void queue.current;
    const shown = untrack(() => toast.current);
    if (shown && !shown.failed) untrack(() => toast.dismiss(shown));
  });
  // A colleague is reviewing too.
  $effect(() => {
    const stage = queue.prefetched?.value?.row.stage;
    if (stage && stage !== 'new') untrack(() => void queue.dropDecided());
  });

  function retry(): void {
    if (context.problem) void context.load();
    void queue.readAddress();
  }
  function resume(): void {
    if (!document.hidden && !decisions.busy) void queue.current?.load();
  }
</script>

<svelte:head><title>{t.title({ page: s.title })}</title></svelte:head>
<svelte:document onvisibilitychange={resume} />
<ReviewKeys {queue} {decisions} />

<div class="review">
  <ReviewHeader title={position?.title ?? ''} {questions} {queue} />
  {#if position && queue.current?.value && !queue.problem}
    <!-- Unlike with `key`, a late response then still reaches the applicant that it is about. -->
    {#each [queue.current] as applicant (applicant)}
      <ApplicantView
        {position}
        {questions}
        {applicant}
        search={queue.filter.q}
        onreopen={() => decisions.reopen()}
      />
    {/each}
  {:else}
    <div class="message">
      {#if problem}
        <Notice kind="bad" text={problem}><Button onclick={retry}>{t.retry}</Button></Notice>
      {:else if position && queue.isReady && !queue.current}
        <QueueEnd {position} {queue} onsent={() => decisions.forget()} />
      {:else}
        <p class="soft" role="status">{t.loading}</p>
      {/if}
    </div>
  {/if}
  {#if position}<DecisionBar {position} {queue} {decisions} />{/if}
</div>

<style>
  :global(main#main):has(.review) {
    max-width: none;
    padding: 0;
  }
  .review {
    --inset: var(--s3);
    display: grid;
    grid-template: 'head' 'side' 'cv' 1fr 'bar' / minmax(0, 1fr);
    min-height: 100dvh;
  }
  .message {
    grid-area: 2 / 1 / bar-start / -1;
    place-self: center;
    width: min(100%, 30rem);
    padding: var(--s4);
  }
  .message > p {
    text-align: center;
  }
  @media screen and (width < 56rem) {
    /* Toasts and the focus stay clear of the buttons. */
    :global(html):has(.review) {
      --bottom-bar: 7.5rem;
      scroll-padding-block-end: var(--bottom-bar);
    }
  }
  @media screen and (min-width: 56rem) {
    .review {
      --inset: 1.5rem;
      grid-template: 'head head' 'cv side' minmax(0, 1fr) 'cv bar' / minmax(0, 1fr) clamp(
          23rem,
          31vw,
          30rem
        );
      height: 100dvh;
    }
  }
</style>
