<!-- An interviewer with their recommendation. It unfolds to their summary and ratings. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import type { Schemas } from '../../lib/api/schemas.ts';
  import RecommendationBadge from '../../shared/rounds/RecommendationBadge.svelte';
  import { candidateText, roundsText } from '#messages';
  import Avatar from '../../ui/Avatar.svelte';
  import Badge from '../../ui/Badge.svelte';

  let { card, isDue }: { card: Schemas['ProfileScorecard']; isDue: boolean } = $props();
  const s = candidateText.interviews;
  let content = $derived(card.content);
</script>

{#snippet line()}
  <Avatar name={card.display_name} />
  <span class="name">
    <bdi>{card.display_name}</bdi>{#if content}<ChevronRight />{/if}
  </span>
  {#if content?.after_decision}<Badge>{s.late}</Badge>{/if}
  {#if content?.amended}
    {const isLate = $derived(content.amended_after_decision && !content.after_decision)}
    <Badge>{isLate ? roundsText.amendedLate : s.amended}</Badge>
  {/if}
  {#if content?.recommendation}
    <RecommendationBadge recommendation={content.recommendation} />
  {:else if isDue || card.state === 'submitted' || card.state === 'declined'}
    <span class="small soft">{s.cards[card.state]}</span>
  {:else if card.cannot_attend}
    <Badge tone="warn">{s.cannotAttend}</Badge>
  {/if}
{/snippet}

{#if content}
  <details class="on-paper">
    <summary class="line">{@render line()}</summary>
    <div class="stack tight">
      {#if content.summary}<p class="written" dir="auto">{content.summary}</p>{/if}
      <ul class="stack tight small">
        {#each content.ratings as { competency, rating, anchor }, n (n)}
          <li>
            <p dir="auto">
              {rating === null ? s.notAssessed({ competency }) : s.rating({ competency, rating })}
            </p>
            {#if anchor}<p class="soft" dir="auto">{anchor}</p>{/if}
          </li>
        {/each}
      </ul>
    </div>
  </details>
{:else}
  <div class="line">{@render line()}</div>
{/if}

<style>
  .line,
  .name {
    --icon: 0.875rem;
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: var(--target);
    font-weight: 400;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  .name {
    flex: 1;
    gap: var(--s1);
  }
  .name :global(svg) {
    color: var(--ink-soft);
  }
  [open] .name :global(svg) {
    rotate: 90deg;
  }
  details > .stack {
    padding-block-end: var(--s2);
    padding-inline-start: 2.125rem;
  }
</style>
