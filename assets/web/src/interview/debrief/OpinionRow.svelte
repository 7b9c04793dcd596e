<!-- One interviewer's recommendation and the start of their summary. It opens to show the rest. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import RecommendationBadge from '../../shared/rounds/RecommendationBadge.svelte';
  import { roundsText as s } from '#messages';
  import Avatar from '../../ui/Avatar.svelte';
  import type { Opinion } from './rounds.ts';

  let { opinion }: { opinion: Opinion } = $props();
  let { name, state, remark, recommendation, summary, details } = $derived(opinion);
</script>

{#snippet head()}
  <span class="who"><Avatar {name} /><bdi title={name}>{name}</bdi></span>
  <span>
    {#if recommendation}<RecommendationBadge {recommendation} />
    {:else}<span class="badge">{s.states[state]}</span>{/if}
  </span>
{/snippet}

<li data-state={state}>
  {#if summary || details.length > 0}
    <details class="on-paper">
      <summary class="line">
        {@render head()}
        <span class="text" dir="auto">{summary}</span>
        <span class="arrow no-print"><ChevronRight /></span>
      </summary>
      {#each details as detail, index (index)}<p class="small soft">{detail}</p>{/each}
    </details>
  {:else}
    <div class="line">{@render head()}</div>
  {/if}
  {#if remark}<p class="late small soft">{remark}</p>{/if}
</li>

<style>
  .line {
    display: grid;
    grid-template-columns: 10.5rem minmax(5.75rem, max-content) minmax(0, 1fr) 1rem;
    gap: 0 var(--s2);
    align-content: center;
    align-items: start;
    min-height: var(--target);
    padding-block: var(--s1);
    border-radius: var(--round);
    font-weight: 400;
    list-style: none;
  }
  summary::-webkit-details-marker {
    display: none;
  }
  summary:hover {
    background: var(--side);
  }
  .who {
    --avatar: 1.5rem;
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-width: 0;
  }
  bdi {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .text {
    padding-block-start: 0.09375rem;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  .arrow {
    display: flex;
    margin-block-start: 0.1875rem;
    color: var(--ink-soft);
  }
  [open] .arrow {
    rotate: 90deg;
  }
  p {
    margin-block-end: var(--s2);
    margin-inline-start: 17.25rem;
    overflow-wrap: anywhere;
  }
  .late {
    margin-block-start: calc(-1 * var(--s1));
    margin-inline-start: 11rem;
  }
  @media screen {
    details:not([open]) .text {
      display: -webkit-box;
      overflow: hidden;
      color: var(--ink-soft);
      -webkit-box-orient: vertical;
      -webkit-line-clamp: var(--lines);
      line-clamp: var(--lines);
    }
  }
  @media screen and (max-width: 40rem) {
    .line {
      grid-template-columns: minmax(0, 1fr) auto 1rem;
    }
    .text,
    p,
    .late {
      grid-area: 2 / 1 / auto / -1;
      margin-inline-start: 2rem;
    }
  }
</style>
