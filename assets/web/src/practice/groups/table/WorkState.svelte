<!-- How far one member is with one assignment, and what is unusual about it. -->
<script lang="ts">
  import { workStateText as s } from '#messages';
  import Badge from '../../../ui/Badge.svelte';
  import type { WorkStatus } from '../api.ts';
  import { shortDay } from './shortDay.ts';

  interface Props {
    status: WorkStatus;
    isOpen: boolean;
    joinedLate?: boolean;
  }
  let { status, isOpen, joinedLate = false }: Props = $props();
  let showsExcuse = $derived(status.excused && !status.first_handed_in_at);
  let { state: stage, answered, questions, waiting, missing, gone, extended_to } = $derived(status);
  let isRedone = $derived(status.outcome === 'redo' && waiting > 0);
  let notes = $derived(
    [
      isRedone ? s.redone : status.changed && s.changed({ count: waiting }),
      isRedone && status.redo && s.stillToRedo({ count: status.redo_questions.length }),
      stage === 'started' && !status.excused && s.notHandedIn,
      status.first_handed_in_at && answered < questions && s.answered({ answered, questions }),
      gone === 'deleted' && s.deleted,
      gone === 'taken_back' && s.takenBack,
      !gone && missing > 0 && s.missing({ count: missing }),
      status.late && s.late,
      status.completed_late && s.completedLate,
      extended_to && s.due({ day: shortDay(extended_to) }),
      joinedLate && !extended_to && !status.excused && s.joinedLate,
      status.excused && !showsExcuse && s.alsoExcused,
    ].filter(Boolean),
  );
</script>

<span class="state">
  {#if waiting > 0}
    <Badge tone="info">{s.toReview}</Badge>
  {:else if showsExcuse}
    <Badge>{s.excused}</Badge>
  {:else if status.redo}
    <Badge tone="warn">{s.redo}</Badge>
  {:else if status.outcome === 'accepted'}
    <Badge tone="good">{s.accepted}</Badge>
  {:else if stage === 'handed_in'}
    <Badge tone="warn">{s.notReviewed}</Badge>
  {:else if stage === 'not_started'}
    <span class="soft">{isOpen ? s.states.not_started : s.notOpen}</span>
  {:else}
    <Badge tone={status.counts ? 'good' : 'neutral'}>{s.states[stage]}</Badge>
  {/if}
  {#if notes.length > 0}<span class="small soft">{notes.join(', ')}</span>{/if}
</span>

<style>
  .state {
    display: inline-flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 0 0.375rem;
    overflow-wrap: anywhere;
  }
  .state :global(.badge) {
    white-space: normal;
  }
</style>
