<!-- One rating on its line from 1 to 5, with the number; or in words why there is none. -->
<script lang="ts">
  import { debrief as s } from '#messages';
  import type { Cell, Mark } from './rows.ts';

  let { cell }: { cell: Cell } = $props();
  const LEVELS = [1, 2, 3, 4, 5] as const;
  const x = (level: number): number => 8 + (level - 1) * 16;
  const said = (mark: Mark): string =>
    typeof mark === 'number' ? String(mark) : s.ratings.marks[mark];
</script>

{#if typeof cell.mark === 'number'}
  <span class="rating">
    <svg viewBox="0 0 80 16" width="80" height="16" aria-hidden="true">
      <line x1={x(1)} x2={x(5)} y1="8" y2="8" />
      {#each LEVELS as level (level)}
        <line x1={x(level)} x2={x(level)} y1="4" y2="12" />
      {/each}
      {#if typeof cell.first === 'number'}<circle class="first" cx={x(cell.first)} cy="8" r="5" />{/if}
      <circle class="now" cx={x(cell.mark)} cy="8" r="6" />
    </svg>
    <strong class="number">{cell.mark}</strong><span class="hidden-text">{' '}{s.ratings.of5}</span>
  </span>
{:else if cell.mark === 'missing'}
  <span class="badge warn">{said(cell.mark)}</span>
{:else if cell.mark === 'not_theirs'}
  <span aria-hidden="true">–</span><span class="hidden-text">{said(cell.mark)}</span>
{:else}
  <span class="badge">{said(cell.mark)}</span>
{/if}
{#if cell.reasons.length > 0}
  <span class="amended">
    {cell.first === null ? s.ratings.reworded : s.ratings.was({ first: said(cell.first) })}
    {#each cell.reasons as reason, i (i)}<span class="soft">{s.ratings.because({ reason })}</span>{/each}
  </span>
{/if}

<style>
  .rating {
    display: inline-flex;
    align-items: center;
    gap: var(--s2);
    white-space: nowrap;
  }
  svg {
    flex: none;
  }
  line {
    stroke: var(--edge);
  }
  .now {
    fill: var(--accent);
  }
  .first {
    fill: var(--card);
    stroke: var(--edge);
    stroke-width: 2;
    stroke-dasharray: 2 2;
  }
  .amended {
    display: block;
    margin-block-start: 0.25rem;
    font-size: var(--small);
    line-height: 1.35;
  }
  .amended .soft {
    display: block;
  }
</style>
