<!-- One applicant: their answers and the team's comments, beside their CV. -->
<script lang="ts">
  import type { Position } from '../../api/hiring.ts';
  import { date } from '../../formats.ts';
  import Notice from '../../parts/Notice.svelte';
  import type { Candidate } from '../../shared/api/candidates.ts';
  import type { PipelinePage } from '../../shared/api/pipeline.ts';
  import Highlighted from '../../shared/cv/Highlighted.svelte';
  import { answerText } from '../board/answerFilters.ts';
  import RowStatus from '../board/RowStatus.svelte';
  import Comment from '../candidates/Comment.svelte';
  import CommentForm from '../candidates/CommentForm.svelte';
  import { dialLink } from '../../shared/rounds/format.ts';
  import OpinionRequest from '../candidates/OpinionRequest.svelte';
  import { screeningText as s } from '#messages';
  import ApplicantMenu from './ApplicantMenu.svelte';
  import type { Applicant } from './queue.svelte.ts';
  import ReviewCv from './ReviewCv.svelte';

  interface Props {
    position: Position;
    questions: PipelinePage['questions'];
    applicant: Applicant;
    search: string;
    onreopen: () => void;
  }
  let { position, questions, applicant, search, onreopen }: Props = $props();
  const onsaved = (candidate: Candidate): void => applicant.update({ candidate });
</script>

{#if applicant.value}
  {@const { candidate, row } = applicant.value}
  <section class="stack" aria-labelledby="applicant-name" tabindex="-1">
    <div class="head">
      <div>
        <h2 id="applicant-name"><bdi>{row.display_name}</bdi></h2>
        <p class="soft">
          {s.applied({ day: date(row.added_at) })}
          {#if row.phone}· <a href={dialLink(row.phone)}><bdi>{row.phone}</bdi></a>{/if}
        </p>
      </div>
      <ApplicantMenu {position} {candidate} {row} onchanged={() => applicant.load()} {onreopen} />
    </div>
    {#if applicant.problem}<Notice kind="bad" text={applicant.problem} />{/if}
    <!-- The opinions are in the comments below. -->
    {#if row.stage !== 'new' || row.kept || row.bounced}<RowStatus
        row={{ ...row, opinions: [] }}
      />{/if}
    <OpinionRequest {candidate} {row} {onsaved} />
    {#each row.answers as { question, answer }, n (n)}
      {@const asked = questions.find((one) => one.text === question)}
      <dl>
        <dt class="eyebrow" dir="auto">{question}</dt>
        <dd dir="auto"><Highlighted text={answerText(answer, asked)} {search} /></dd>
      </dl>
    {/each}
    <div class="stack comments">
      {#each [...candidate.comments].reverse() as comment (comment.id)}
        <Comment {candidate} {comment} {onsaved} />
      {/each}
      <CommentForm {candidate} {onsaved} />
    </div>
  </section>
  <ReviewCv {candidate} {search} />
{/if}

<style>
  section {
    position: relative;
    grid-area: side;
    padding: var(--s4) var(--inset);
    outline: none;
    overflow-wrap: anywhere;
  }
  .stack {
    gap: var(--s3);
  }
  .head {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
  }
  h2 {
    margin-block: var(--s1);
    font-size: 1.125rem;
  }
  a {
    color: inherit;
  }
  dd {
    white-space: pre-wrap;
  }
  .comments {
    padding-block-start: var(--s3);
    border-block-start: 1px solid var(--line);
  }
  @media screen and (min-width: 56rem) {
    section {
      overflow-y: auto;
    }
  }
</style>
