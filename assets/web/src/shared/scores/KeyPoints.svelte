<!-- The rubric of one answer: what a check found, with quotes. -->
<script lang="ts">
  import type { Content, Point } from '../../api/types.ts';
  import { inInterviewerVoice } from '../kits/voice.ts';
  import { content as s } from '#messages';
  import { slice } from '../../report/spans.ts';

  interface Props {
    content: Content;
    // The answer that the quotes are from.
    text: string;
    level?: 3 | 4;
    // Whether interviewers read it, and not the person who answered.
    neutral?: boolean;
  }
  let { content, text, level = 3, neutral = false }: Props = $props();
  const worded = (point: string): string => (neutral ? inInterviewerVoice(point) : point);

  function label(point: Point): string {
    if (point.status === 'contradicted') return s.contradicted;
    return point.answer_id ? s.coveredLater : s.covered;
  }
</script>

<div class="stack tight" data-key-points>
  <svelte:element this={`h${level}`}>{s.points}</svelte:element>
  <ul>
    {#each content.red_flags ?? [] as flag, n (n)}
      <li data-red-flag>
        <span class="badge warn">{s.contradicted}</span>
        {s.redFlag({ flag: worded(flag.text).replace(/\.$/, '') })}
        <q class="small soft">{slice(text, flag.from, flag.to)}</q>
      </li>
    {/each}
    {#each content.points as point, n (n)}
      <li data-point={point.status}>
        {#if point.status !== 'unknown'}
          <span class="badge {point.status === 'covered' ? 'good' : 'warn'}">{label(point)}</span>
          {worded(point.text)}
          {#if !point.answer_id && point.from !== undefined && point.to !== undefined}
            <q class="small soft">{slice(text, point.from, point.to)}</q>
          {/if}
        {:else}
          {#if content.score !== null}<span class="badge">{s.unconfirmed}</span>{/if}
          {worded(point.text)}
        {/if}
      </li>
    {/each}
  </ul>
</div>

<style>
  li {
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
