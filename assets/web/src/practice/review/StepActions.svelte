<!-- What the owner can do with a next step: get help with it, or dismiss it. -->
<script lang="ts">
  import { type Snippet, tick } from 'svelte';
  import { saying } from '../../api/client.ts';
  import Notice from '../../parts/Notice.svelte';
  import Button from '../../ui/Button.svelte';
  import Lazy from '../../ui/Lazy.svelte';
  import { type PracticeReview, reviewApi, type ReviewedAnswer } from '../api/review.ts';
  import { adviceText as s, reviewText, t } from '#messages';
  import type { ReviewLoader } from './loader.svelte.ts';

  interface Props {
    answer: ReviewedAnswer;
    own: ReviewLoader;
    onretry: (() => void) | undefined;
    children: Snippet | undefined;
  }
  let { answer, own, onretry, children }: Props = $props();

  let root = $state<HTMLElement>();
  let isAsking = $state(false);
  let isSaved = $state(false);
  let busy = $state(false);
  let problem = $state('');
  let { next, dismissed } = $derived(answer.feedback);

  async function change(request: (interview: string) => Promise<PracticeReview>): Promise<void> {
    [busy, problem] = [true, ''];
    await own.change(request).catch((error) => (problem = saying(error)));
    busy = false;
    await tick();
    // The pressed button may be gone.
    if (document.activeElement === document.body) root?.querySelector('button')?.focus();
  }

  // Advice on a key point is wrong if the person did make that point.
  function dispute(interview: string): Promise<PracticeReview> {
    const { answer_id } = answer;
    return next.id
      ? reviewApi.dismiss(interview, answer_id, next.id)
      : reviewApi.claim(interview, answer_id, next.point ?? 0);
  }

  function saved(): void {
    [isAsking, isSaved] = [false, true];
    onretry?.();
  }
</script>

<div class="stack tight no-print" bind:this={root}>
  <div class="row">
    {#if next.prompts}<Button onclick={() => (isAsking = true)}>{s.findDetails}</Button>{/if}
    {@render children?.()}
    {#if next.id || next.kind === 'point'}
      <Button variant="quiet" {busy} onclick={() => change(dispute)}>{s.dispute}</Button>
    {/if}
  </div>
  {#each dismissed ?? [] as { id, title } (id)}
    <p class="small soft" data-dismissed>
      {s.dismissed({ title })}
      <Button
        variant="quiet"
        aria-label={t.labelled({ label: reviewText.undo, value: title })}
        {busy}
        onclick={() => change((interview) => reviewApi.restore(interview, answer.answer_id, id))}
      >
        {reviewText.undo}
      </Button>
    </p>
  {/each}
  {#if isSaved}<p class="small soft" role="status">{s.details.saved}</p>{/if}
  {#if problem}<Notice kind="bad" text={problem} />{/if}
</div>

{#if isAsking && own.review}
  {@const interview = own.review.interview_id}
  <Lazy load={() => import('./FindDetails.svelte')}>
    {#snippet children(FindDetails)}
      <FindDetails
        {interview}
        {answer}
        retries={onretry !== undefined}
        onsaved={saved}
        onclose={() => (isAsking = false)}
      />
    {/snippet}
  </Lazy>
{/if}

<style>
  .row {
    gap: var(--s1) var(--s2);
  }
  .row:not(:empty) {
    margin-block-start: var(--s1);
  }
</style>
