<!-- Earlier answers with their comments. They are folded unless the review is new. -->
<script lang="ts">
  import Disclosure from '../../../ui/Disclosure.svelte';
  import type { ReviewedAnswer } from '../../api/review.ts';
  import AnswerWords from './AnswerWords.svelte';
  import { commentsOn, type ReviewedWork } from './work.ts';
  import { workText as s } from '#messages';

  interface Props {
    work: ReviewedWork;
    answers: ReviewedAnswer[];
  }
  let { work, answers }: Props = $props();

  let comments = $derived(answers.flatMap((answer) => commentsOn(work, answer)));
  let open = $state(false);

  $effect(() => {
    if (comments.some(({ interview_id }) => work.unread.includes(interview_id))) open = true;
  });
</script>

{#if answers.length > 0}
  <Disclosure title={s.earlierComments({ count: comments.length })} bind:open>
    {#each answers as answer (answer.answer_id)}
      <p class="eyebrow">{s.earlierAnswer({ question: answer.question })}</p>
      <AnswerWords {answer} {comments} />
    {/each}
  </Disclosure>
{/if}
