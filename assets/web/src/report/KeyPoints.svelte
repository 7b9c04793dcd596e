<!-- The rubric of one answer: what a check found, with quotes, and the rest as a self-check. -->
<script lang="ts">
  import type { Content, Point } from '../api/types.ts';
  import { content as s } from '../strings/content.ts';
  import { slice } from './spans.ts';

  interface Props {
    content: Content;
    // The answer that the quotes are from.
    text: string;
    // The points that the person has ticked. Without it the list is read-only.
    ticked?: number[];
    level?: 3 | 4;
  }
  let { content, text, ticked = $bindable(), level = 3 }: Props = $props();

  function label(point: Point): string {
    if (point.status === 'contradicted') return s.contradicted;
    return point.answer_id ? s.coveredLater : s.covered;
  }
</script>

<div class="stack tight" data-key-points>
  <svelte:element this={`h${level}`}>{s.points}</svelte:element>
  {#if ticked && content.points.some((point) => point.status === 'unknown')}
    <p class="small soft">{s.selfCheck}</p>
  {/if}
  <ul>
    {#each content.red_flags ?? [] as flag, n (n)}
      <li data-red-flag>
        <span class="badge warn">{s.contradicted}</span>
        {s.redFlag(flag.text)}
        <q class="small soft">{slice(text, flag.from, flag.to)}</q>
      </li>
    {/each}
    {#each content.points as point, n (n)}
      <li data-point={point.status}>
        {#if point.status !== 'unknown'}
          <span class="badge {point.status === 'covered' ? 'good' : 'warn'}">{label(point)}</span>
          {point.text}
          {#if !point.answer_id && point.from !== undefined && point.to !== undefined}
            <q class="small soft">{slice(text, point.from, point.to)}</q>
          {/if}
        {:else if ticked}
          <label class="choice"><input type="checkbox" value={n} bind:group={ticked} />{point.text}</label>
        {:else}
          {#if content.score !== null}<span class="badge">{s.unconfirmed}</span>{/if}
          {point.text}
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  li:not(:has(label)) {
    padding-block: var(--s1);
  }
  q {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
</style>
