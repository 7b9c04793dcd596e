<!-- For staff, below the stage: the answer that was typed since the last question, or is being typed. -->
<script lang="ts">
  import { announce } from '../../parts/announce.svelte.ts';
  import { guide as s } from '#messages';
  import type { Meeting } from './meeting.svelte.ts';

  // The transcript has the same words while it is open.
  let { meeting, isInTranscript }: { meeting: Meeting; isInTranscript: boolean } = $props();
  let { room, nameOf } = $derived(meeting);
  let last = $derived(room.view.lines.findLast(({ kind }) => kind !== 'said'));
  let answer = $derived(last?.kind === 'answer' && !isInTranscript ? last : null);
  let asked = $derived(room.view.lines.findLast(({ kind }) => kind === 'question'));
  // A candidate may finish an answer after the next question.
  let earlier = $derived(
    answer?.question_id === asked?.question_id
      ? undefined
      : room.view.questions.find((one) => one.question_id === answer?.question_id),
  );

  $effect(() =>
    room.onFrame((frame) => {
      if (frame.type !== 'event' || frame.kind !== 'answer.analysed') return;
      announce(s.typed.arrived({ name: nameOf(frame.by ?? null) }));
    }),
  );
</script>

{#if answer || room.typing.length > 0}
  <!-- A long answer scrolls, so keyboards must be able to reach it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="typed" tabindex="0" data-typed>
    {#each room.typing as person (person)}
      <p class="small soft">{s.typed.typing({ name: nameOf(person) })}</p>
    {/each}
    {#if answer}
      <p class="small soft">
        {[s.typed.arrived({ name: nameOf(answer.by ?? null) }), earlier?.text]
          .filter(Boolean)
          .join(' · ')}
      </p>
      <p class="words" dir="auto">{answer.text}</p>
    {/if}
  </div>
{/if}

<style>
  .typed {
    flex: none;
    max-height: max(28%, 6rem);
    margin-block-start: 0.625rem;
    padding: var(--s3) 0.875rem;
    overflow-y: auto;
    border-radius: var(--round-big);
    background: var(--card);
  }
  .words {
    font-size: 1rem;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
