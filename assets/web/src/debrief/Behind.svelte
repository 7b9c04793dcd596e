<!-- What stands behind one competency's ratings: the interviewers' evidence, and beside it what
     stood out in the answers. -->
<script lang="ts">
  import type { Contest } from '../api/hiring.ts';
  import Quote from '../shared/quotes/Quote.svelte';
  import SuggestedAnswer from '../shared/answers/SuggestedAnswer.svelte';
  import { debrief as s } from '#messages';
  import AnswerMarks from './AnswerMarks.svelte';
  import type { Answers, Row } from './rows.ts';
  import CodedAnswer from '../interview/debrief/CodedAnswer.svelte';
  import SpokenAnswer from '../interview/debrief/SpokenAnswer.svelte';

  interface Props {
    row: Row;
    // Null where they are not for whoever looks.
    answers: Answers | null;
    contests: readonly Contest[];
    position: string | null;
  }
  let { row, answers, contests, position }: Props = $props();
  let written = $derived(
    row.cells.filter((cell) => typeof cell.mark === 'number' || cell.evidence !== '' || cell.quotes.length > 0),
  );
</script>

<div class="sides">
  <div class="stack">
    <h3>{s.behind.written}</h3>
    {#if row.about}<p class="small soft">{row.about}</p>{/if}
    <ul class="stack">
      {#each written as cell (cell.person)}
        {const level = $derived(typeof cell.mark === 'number' ? cell.mark : null)}
        <li class="stack tight keep">
          <p>
            <strong>{cell.name}</strong>
            {#if level !== null}
              <span class="number">{level}</span>
              <span class="soft small">{row.anchors[level - 1] ?? ''}</span>
            {/if}
          </p>
          {#each cell.quotes as quote (quote.id)}<Quote {quote} />{/each}
          {#if cell.evidence}<blockquote>{cell.evidence}</blockquote>{/if}
        </li>
      {:else}
        <li class="soft">{s.behind.unwritten}</li>
      {/each}
    </ul>
  </div>
  {#if answers}
    <div class="stack">
      <h3>{s.behind.marked}</h3>
      {#each answers.spoken as answer (answer.link)}<SpokenAnswer {answer} {contests} {position} />{/each}
      {#each answers.coded as answer (answer.question_id)}<CodedAnswer {answer} />{/each}
      {#each answers.typed as answer (answer.answer_id)}
        <AnswerMarks {answer} {contests} />
      {:else}
        {#if answers.spoken.length + answers.suggested.length + answers.coded.length === 0}
          <p class="soft">{s.behind.notFound}</p>
        {/if}
      {/each}
      {#each answers.suggested as answer (answer.link)}<SuggestedAnswer {answer} />{/each}
    </div>
  {/if}
</div>

<style>
  .sides {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 20rem), 1fr));
    gap: var(--s5);
    align-items: start;
  }
  h3 {
    color: var(--ink-soft);
    font-size: var(--small);
  }
  blockquote {
    padding-inline-start: var(--s3);
    border-inline-start: 2px solid var(--edge-soft);
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
