<!-- An answer and the reply to its follow-up, with the words behind its feedback marked. -->
<script lang="ts">
  import type { ReviewedAnswer } from '../api/review.ts';
  import MarkedText from '../review/MarkedText.svelte';
  import { highlights } from '../review/marks.ts';
  import { reviewText, t } from '#messages';

  let { answer, showsAdvice = false }: { answer: ReviewedAnswer; showsAdvice?: boolean } = $props();
  const marks = (inFollowUp: boolean) =>
    answer.pending
      ? []
      : highlights(answer, inFollowUp).filter((mark) => showsAdvice || !mark.isAdvised);
</script>

<div class="stack tight">
  <MarkedText text={answer.text} marks={marks(false)} isNumbered={false} />
  {#if answer.follow_up?.text}
    <p class="soft">
      {t.labelled({ label: reviewText.followUp, value: answer.follow_up.question })}
    </p>
    <MarkedText text={answer.follow_up.text} marks={marks(true)} isNumbered={false} />
  {/if}
</div>
