<!-- The key points of an answer. Without a content check, the list is the owner's self-check. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import {
    type PointDecision,
    reviewApi,
    type ReviewedAnswer,
    type ReviewedPoint,
  } from '../api/review.ts';
  import Notice from '../../parts/Notice.svelte';
  import { reviewText as s } from '#messages';
  import type { ReviewLoader } from './loader.svelte.ts';
  import { highlights, isWarning } from './marks.ts';
  import PointRow from './PointRow.svelte';
  import { pointState, sharesUnderline } from './points.ts';

  interface Props {
    answer: ReviewedAnswer;
    own: ReviewLoader | null;
    // Whether a wide screen shows the answer's text next to the list.
    isBesideAnswer: boolean;
    // Reports the number of the point under the pointer or with the focus.
    onactive: (number: number | null) => void;
  }
  let { answer, own, isBesideAnswer, onactive }: Props = $props();

  let problem = $state('');
  let { pending } = $derived(answer);
  let warns = $derived(isWarning(answer.feedback.next.kind));
  let isByModel = $derived(['model', 'llm'].includes(answer.method));
  let { band, by_coach } = $derived(answer.feedback);
  // A warning withholds all credit, so an open point may well have been heard.
  let isChecked = $derived((by_coach ? isByModel : band !== null) && !warns);
  let canDecide = $derived(own !== null && !pending && !warns);
  let marks = $derived(pending ? [] : [...highlights(answer, false), ...highlights(answer, true)]);
  // While only the reply to a follow-up is checked, the answer's own verdicts stand.
  let hasVerdicts = $derived(!pending || isByModel);

  function likeliestWords({ maybe, in_follow_up }: ReviewedPoint): string {
    const text = in_follow_up ? answer.follow_up?.text : answer.text;
    return maybe && text ? Array.from(text).slice(maybe.from, maybe.to).join('') : '';
  }

  async function decide(point: number, decision: PointDecision): Promise<void> {
    problem = '';
    const { answer_id } = answer;
    try {
      await own?.change((interview) => reviewApi[decision](interview, answer_id, point));
    } catch (error) {
      problem = saying(error);
    }
  }
</script>

<div data-key-points>
  <h3 class="eyebrow">{canDecide && !isChecked ? s.selfCheck : s.points}</h3>
  <ul>
    {#each answer.points as point, index (index)}
      {@const isAwaited = pending && (!hasVerdicts || point.status === 'open')}
      <PointRow
        {point}
        number={index + 1}
        shown={pointState(point, { pending: isAwaited, isChecked })}
        words={likeliestWords(point)}
        quotes={!isBesideAnswer || point.in_follow_up || sharesUnderline(answer.points, index)}
        isOwn={own !== null}
        isQuoted={marks.some((mark) => mark.point === index + 1)}
        decide={canDecide ? (decision) => decide(index, decision) : null}
        onactive={(isActive) => onactive(isActive ? index + 1 : null)}
      />
    {/each}
  </ul>
  {#if problem}<Notice kind="bad" text={problem} />{/if}
</div>

<style>
  h3 {
    letter-spacing: 0;
  }
</style>
