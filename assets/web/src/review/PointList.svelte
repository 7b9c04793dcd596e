<!-- The key points of an answer. The owner can claim an open one, which is also the self-check. -->
<script lang="ts">
  import { SvelteSet } from 'svelte/reactivity';
  import { saying } from '../api/client.ts';
  import { reviewApi, type ReviewedAnswer } from '../api/review.ts';
  import Notice from '../parts/Notice.svelte';
  import { reviewText as s } from '../strings/review.ts';
  import Icon from './Icon.svelte';
  import type { ReviewLoader } from './loader.svelte.ts';
  import { isWarning } from './marks.ts';

  let { answer, own }: { answer: ReviewedAnswer; own: ReviewLoader | null } = $props();
  const ICONS = {
    confirmed: 'confirmed',
    claimed: 'claimed',
    contradicted: 'warning',
    open: 'open',
  } as const;
  const saving = new SvelteSet<number>();

  let problem = $state('');
  let checked = $derived(answer.feedback.band !== null);
  let canClaim = $derived(own !== null && !isWarning(answer.feedback.next.kind));

  async function toggle(point: number, isClaimed: boolean): Promise<void> {
    if (saving.has(point)) return;
    saving.add(point);
    problem = '';
    const request = isClaimed ? reviewApi.unclaim : reviewApi.claim;
    const { answer_id } = answer;
    try {
      await own?.change((interview) => request(interview, answer_id, point));
    } catch (error) {
      problem = saying(error);
    }
    saving.delete(point);
  }
</script>

<div data-key-points>
  <h3 class="eyebrow">{canClaim && !checked ? s.selfCheck : s.points}</h3>
  <ul>
    {#each answer.points as point, index (index)}
      {@const isClaimed = point.status === 'claimed'}
      <li data-point={point.status}>
        <Icon name={ICONS[point.status]} />
        <p>
          {#if !isClaimed && (checked || point.status !== 'open')}
            <span class="hidden-text">{s.statuses[point.status]}:</span>
          {/if}
          {point.label}{#if point.status === 'confirmed' && point.from != null}<sup>{index + 1}</sup
            >{/if}
          {#if isClaimed}<span class="badge">{own ? s.ownClaim : s.statuses.claimed}</span>{/if}
        </p>
        {#if canClaim && (isClaimed || point.status === 'open')}
          <button
            class="no-print"
            type="button"
            aria-label="{isClaimed ? s.undo : s.claim}: {point.label}"
            aria-disabled={saving.has(index)}
            onclick={() => toggle(index, isClaimed)}>{isClaimed ? s.undo : s.claim}</button
          >
        {/if}
      </li>
    {/each}
  </ul>
  {#if problem}<Notice kind="bad" text={problem} />{/if}
</div>

<style>
  h3 {
    margin-block-end: var(--s1);
    letter-spacing: 0;
  }
  li {
    display: flex;
    align-items: flex-start;
    gap: 0.625rem;
    padding-block: calc((var(--target) - 1lh) / 2 + 2px);
    font-size: 0.9375rem;
  }
  p {
    flex: 1;
  }
  sup {
    padding-inline: 2px;
    color: var(--accent);
    font-size: 0.6875rem;
    font-weight: 650;
    line-height: 0;
  }
  .badge {
    font-size: 0.75rem;
  }
  button {
    flex: none;
    min-width: var(--target);
    height: var(--target);
    margin-block: calc((1.4rem - var(--target)) / 2);
    padding: 0;
    border: 0;
    background: none;
    color: var(--accent);
    font-size: 0.8125rem;
    font-weight: 580;
    cursor: pointer;
  }
  button:hover {
    text-decoration: underline;
  }
  button[aria-disabled='true'] {
    opacity: 0.62;
  }
</style>
