<!-- The person's answer, and in further tabs their last attempt and the example. -->
<script lang="ts">
  import type { ReviewedAnswer } from '../api/review.ts';
  import { reviewText as s, t } from '#messages';
  import TabPanel from '../../ui/TabPanel.svelte';
  import ExampleAnswer from './ExampleAnswer.svelte';
  import Listen from './Listen.svelte';
  import MarkedText from './MarkedText.svelte';
  import { highlights, needsNumbers } from './marks.ts';

  interface Props {
    answer: ReviewedAnswer;
    hasExampleTab: boolean;
    isOwn: boolean;
    explainsCode: boolean;
    // The number of the key point whose words stand out.
    active: number | null;
    tab: string;
  }
  let { answer, hasExampleTab, isOwn, explainsCode, active, tab = $bindable() }: Props = $props();

  let name = $derived(explainsCode ? s.code.explanation : isOwn ? s.yours : s.theirs);
  let previous = $derived(
    [answer.last_attempt?.text, answer.last_attempt?.reply].filter(Boolean).join('\n\n'),
  );
  let hasExample = $derived(hasExampleTab && Boolean(answer.example || answer.mistakes.length));
  let tabs = $derived([
    { value: 'answer', label: name },
    ...(previous ? [{ value: 'previous', label: s.previous }] : []),
    ...(hasExample ? [{ value: 'example', label: answer.example ? s.example : s.mistakes }] : []),
  ]);
  let isNumbered = $derived(needsNumbers(answer));
  const marks = (inFollowUp: boolean) => (answer.pending ? [] : highlights(answer, inFollowUp));
</script>

<TabPanel label={s.tabs} {tabs} bind:value={tab}>
  {#if tab === 'previous' && previous}
    <MarkedText text={previous} />
  {:else if tab === 'example' && hasExample}
    <ExampleAnswer {answer} />
  {:else}
    <MarkedText text={answer.text} marks={marks(false)} {active} {isNumbered} />
    <Listen question={answer.question_id} delivery={answer.feedback.delivery?.text ?? ''} />
    {#if answer.follow_up?.text}
      <div class="stack tight" data-follow-up>
        <p class="soft">
          <strong>{t.labelled({ label: s.followUp, value: '' })}</strong>
          {answer.follow_up.question}
        </p>
        <MarkedText text={answer.follow_up.text} marks={marks(true)} {active} {isNumbered} />
        <Listen question={answer.follow_up.question_id} />
      </div>
    {/if}
  {/if}
</TabPanel>

<style>
  strong {
    font-weight: 560;
  }
</style>
