<!-- How far one member is with one assignment, and what is unusual about it. -->
<script lang="ts">
  import { workStateText as s } from '#messages';
  import Badge from '../../../ui/Badge.svelte';
  import type { WorkStatus } from '../api.ts';
  import { shortDay } from './shortDay.ts';

  let { status, joinedLate = false }: { status: WorkStatus; joinedLate?: boolean } = $props();
  let { state: stage, answered, questions, waiting, missing, gone, extended_to } = $derived(status);
  let notes = $derived(
    [
      status.changed && s.changed({ count: waiting }),
      status.first_handed_in_at && answered < questions && s.answered({ answered, questions }),
      gone === 'deleted' && s.deleted,
      gone === 'taken_back' && s.takenBack,
      !gone && missing > 0 && s.missing({ count: missing }),
      status.late && s.late,
      status.completed_late && s.completedLate,
      extended_to && s.due({ day: shortDay(extended_to) }),
      joinedLate && !extended_to && s.joinedLate,
    ].filter(Boolean),
  );
</script>

<span class="state">
  {#if waiting > 0}
    <Badge tone="info">{s.toReview}</Badge>
  {:else if stage === 'handed_in'}
    <Badge tone="warn">{s.notReviewed}</Badge>
  {:else if stage === 'not_started'}
    <span class="soft">{s.states.not_started}</span>
  {:else}
    <Badge tone={stage === 'reviewed' ? 'good' : 'neutral'}>{s.states[stage]}</Badge>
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
