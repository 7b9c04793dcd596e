<!-- The step after an answer in a practice: its score, one piece of advice, the rubric, and the way on. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { type CheckedAnswer, contentApi } from '../api/content.ts';
  import Notice from '../parts/Notice.svelte';
  import AnalysisView from '../report/AnalysisView.svelte';
  import KeyPoints from '../report/KeyPoints.svelte';
  import { session } from '../session.svelte.ts';
  import { t } from '../strings.ts';
  import { content as s } from '../strings/content.ts';
  import { type Answered, previousAttempt } from './fold.ts';
  import ModelAnswer from './ModelAnswer.svelte';
  import type { Room } from './room.svelte.ts';

  interface Props {
    room: Room;
    answer: Answered;
    hintsMax: number;
    onfinish: () => void;
  }
  let { room, answer, hintsMax, onfinish }: Props = $props();
  const POLL_MS = 1_000;

  let title = $state<HTMLElement>();
  let checked = $state.raw<CheckedAnswer | null>(null);
  let checkedBefore = $state.raw<CheckedAnswer | null>(null);
  let ticked = $state<number[]>([]);
  let analysis = $derived(checked?.analysis ?? answer.analysis);
  let question = $derived(room.view.questions.find((one) => one.question_id === answer.question_id));
  let before = $derived(previousAttempt(room.view, answer));

  onMount(() => {
    window.scrollTo(0, 0);
    title?.focus({ preventScroll: true });
    let timer: ReturnType<typeof setTimeout> | undefined;
    let mounted = true;
    // After a failed request the result from the room stays on the page, and the next poll retries.
    const read = (id: string): Promise<CheckedAnswer | null> =>
      contentApi.result(room.id, id).catch(() => null);
    async function poll(): Promise<void> {
      const result = await read(answer.answer_id);
      checked = result ?? checked;
      if (mounted && (result?.pending ?? true)) timer = setTimeout(poll, POLL_MS);
    }
    void poll();
    if (before) void read(before.answer_id).then((result) => (checkedBefore = result));
    return () => {
      mounted = false;
      clearTimeout(timer);
    };
  });
</script>

{#snippet attempt(name: string, text: string, score: number | null | undefined)}
  <div class="card stack tight" data-attempt>
    <h4>{name}: {score == null ? s.noScore : Math.round(score)}</h4>
    <p class="words">{text}</p>
  </div>
{/snippet}

<section class="stack" aria-labelledby="feedback" data-feedback>
  <div class="row apart">
    <div class="stack tight question">
      <h2 id="feedback" tabindex="-1" bind:this={title}>{s.feedback}</h2>
      <p class="soft">{question?.text}</p>
    </div>
    <div class="row">
      <button
        class="button primary"
        type="button"
        aria-disabled={room.choosing}
        onclick={() => room.goOn(ticked)}>{s.next}</button
      >
      <button class="button" type="button" aria-disabled={room.choosing} onclick={() => room.again()}
        >{t.room.again}</button
      >
      <button class="button" type="button" onclick={onfinish}>{t.room.finish}</button>
    </div>
  </div>
  {#if room.refusal}<Notice kind="bad" text={room.refusal} />{/if}
  <div class="sides">
    <div class="stack">
      <AnalysisView
        id={answer.answer_id}
        text={answer.text}
        {analysis}
        {hintsMax}
        reworded={room.reworded}
        reading={room.readings[answer.answer_id] ?? null}
        folded
      />
      {#if session.me?.model_answers}<ModelAnswer interview={room.id} answer={answer.answer_id} />{/if}
    </div>
    {#if analysis?.content?.points.length}
      <div class="card stack tight rubric">
        <KeyPoints content={analysis.content} text={answer.text} bind:ticked />
        <p class="small soft" role="status">{checked?.pending ? s.pending : ''}</p>
        {#if checked?.example}
          <details>
            <summary>{s.example}</summary>
            <p class="words">{checked.example}</p>
          </details>
        {/if}
      </div>
    {/if}
  </div>
  {#if before}
    <h3>{s.compare}</h3>
    <div class="sides">
      {@render attempt(s.before, before.text, (checkedBefore ?? before).analysis?.score)}
      {@render attempt(s.now, answer.text, analysis?.score)}
    </div>
  {/if}
</section>

<style>
  .question {
    flex: 1 1 24rem;
  }
  .sides {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 26rem), 1fr));
    gap: var(--s5);
    align-items: start;
  }
  .words {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  summary {
    min-height: var(--target);
    align-content: center;
    cursor: pointer;
  }
</style>
