<!-- For an answer that was not checked: the person ticks its key points, or first chooses some. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import type { QuestionAttempt } from '../api/questions.ts';
  import { reviewApi } from '../api/review.ts';
  import { questionsText as s, recallText, reviewText } from '#messages';
  import ChooseKeyPoints from './ChooseKeyPoints.svelte';

  interface Props {
    attempt: QuestionAttempt;
    isOwn: boolean;
    onchanged: () => void;
  }
  let { attempt, isOwn, onchanged }: Props = $props();
  let { interview_id, answer } = $derived(attempt);
  // Redraws the boxes after a failure, so that an unsaved tick does not look saved.
  let failures = $state(0);
  let choosing = $state(false);

  function chosen(): void {
    choosing = false;
    onchanged();
  }

  async function mark(point: number, isMade: boolean): Promise<void> {
    try {
      await reviewApi[isMade ? 'claim' : 'unclaim'](interview_id, answer.answer_id, point);
      onchanged();
    } catch (error) {
      failures += 1;
      toast.fail(saying(error));
    }
  }
</script>

{#if answer.points.length > 0}
  <fieldset>
    <legend class="eyebrow">{answer.recall ? recallText.result.tick : reviewText.selfCheck}</legend>
    {#key `${answer.answer_id} ${failures}`}
      {#each answer.points as { label, status }, index (index)}
        <Checkbox
          {label}
          checked={status === 'claimed'}
          onchange={(isMade) => mark(index, isMade)}
        />
      {/each}
    {/key}
  </fieldset>
{:else if isOwn}
  <p class="soft">{reviewText.noPoints}</p>
  <div><Button onclick={() => (choosing = true)}>{s.choosePoints}</Button></div>
  {#if choosing}<ChooseKeyPoints {attempt} onclose={chosen} />{/if}
{:else}
  <p class="soft">{reviewText.notChecked}</p>
{/if}

<style>
  fieldset,
  legend {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
</style>
