<!-- An answer in the report with each comment beside its words. The model's feedback is folded. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Notice from '../../../parts/Notice.svelte';
  import { repeatApi } from '../../api/repeat.ts';
  import type { Coaching, ReviewedAnswer } from '../../api/review.ts';
  import { Starter } from '../../start/starter.svelte.ts';
  import { memberText as s, reviewText, t } from '#messages';
  import Button from '../../../ui/Button.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import CommentCard from './CommentCard.svelte';
  import CommentedText from './CommentedText.svelte';
  import { passages } from './passages.ts';

  interface Props {
    answer: ReviewedAnswer;
    comments: Coaching['comments'];
    // The answer's practice, if the answer may be retried from here.
    retryFrom: string | undefined;
    feedback: Snippet;
  }
  let { answer, comments, retryFrom, feedback }: Props = $props();
  const starter = new Starter();

  let { answer_id, follow_up } = $derived(answer);
</script>

{#snippet words(text: string, id: string)}
  {@const onIt = comments.filter((one) => one.answer_id === id)}
  {#each passages(text, onIt) as passage, index (index)}
    <div class="passage" data-passage>
      <CommentedText {...passage} />
      {#if passage.comments.length > 0}
        <div class="stack tight">
          {#each passage.comments as comment (comment.id)}
            <!-- A later grade replaces an earlier one. -->
            {@const band = comment.band === answer.feedback.band ? comment.band : null}
            <CommentCard comment={{ ...comment, band }} />
          {/each}
        </div>
      {/if}
    </div>
  {/each}
{/snippet}

<div class="stack">
  {@render words(answer.text, answer_id)}
  {#if follow_up?.text && follow_up.answer_id}
    <p class="soft">{t.labelled({ label: reviewText.followUp, value: follow_up.question })}</p>
    {@render words(follow_up.text, follow_up.answer_id)}
  {/if}
  {#if retryFrom}
    {@const retry = () => starter.start(answer_id, () => repeatApi.answer(retryFrom, answer_id))}
    <p class="no-print">
      <Button busy={starter.pending === answer_id} onclick={retry}>{s.retryAnswer}</Button>
    </p>
  {/if}
  {#if starter.problem}<Notice kind="bad" text={starter.problem} />{/if}
  <div class="folded">
    <Disclosure title={answer.feedback.by_coach ? s.pointsOnly : s.automatic} children={feedback} />
  </div>
</div>

<style>
  .passage {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s2) 3.5rem;
  }
  .folded > :global(details) {
    margin-block: calc(-1 * var(--s3));
    border: 0;
  }
  @media (min-width: 64rem) {
    .passage {
      grid-template-columns: minmax(0, 3fr) minmax(0, 2fr);
    }
  }
</style>
