<!-- The planned questions in the briefing, and whether they fit the appointment. -->
<script lang="ts">
  import { inKit } from '../../rating/plan.ts';
  import { guide, staffText } from '#messages';
  import { minutesOf } from '../../shared/kits/minutes.ts';
  import { withExtra } from '../../visit/when.ts';
  import type { Interviewer } from './interviewer.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting, interviewer }: { meeting: Meeting; interviewer: Interviewer } = $props();
  const s = staffText.panel;

  let { questions } = $derived(meeting.room.view);
  let extra = $derived(meeting.details.value?.adjustments.more_time ?? 0);
  let booked = $derived(meeting.details.value?.minutes ?? null);
  let minutes = $derived.by(() => {
    const kit = interviewer.kit.value;
    const planned = questions.flatMap((one) => inKit(kit, one.question_id) ?? []);
    return withExtra(minutesOf(planned), extra);
  });
  let advice = $derived.by(() => {
    if (booked === null) return '';
    const planned = meeting.details.value?.planned_minutes;
    const allowed = planned ? booked : withExtra(booked, extra);
    const longer = extra > 0 ? s.keepFree({ minutes: allowed, planned: planned ?? booked }) : '';
    return `${longer} ${minutes > allowed ? s.tight : ''}`.trim();
  });
</script>

<section class="stack tight" aria-labelledby="plan">
  <div class="row apart">
    <h2 id="plan">{guide.briefing.questions}</h2>
    {#if questions.length > 0}
      <p class="small soft">{s.plan({ questions: questions.length, minutes, extra: extra > 0 })}</p>
    {/if}
  </div>
  {#if advice}<p class="warning">{advice}</p>{/if}
  {#if questions.length > 0}
    <ol>
      {#each questions as question, n (question.question_id)}
        <li>
          <span class="soft number" aria-hidden="true">{n + 1}</span>
          <div>
            <p>{question.text}</p>
            <p class="small soft">{interviewer.about(question)}</p>
          </div>
        </li>
      {/each}
    </ol>
  {:else}
    <p class="soft">{s.noPlan}</p>
  {/if}
</section>

<style>
  li {
    display: grid;
    grid-template-columns: 1.625rem minmax(0, 1fr);
    padding-block: var(--s2);
    border-block-start: 1px solid var(--line);
  }
  .warning {
    color: var(--warn);
  }
</style>
