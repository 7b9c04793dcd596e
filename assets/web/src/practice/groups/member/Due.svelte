<!-- An assignment's due date, until its first hand-in. -->
<script lang="ts">
  import { dateTime } from '../../../formats.ts';
  import type { OwnAssignment } from './api.ts';
  import { isOverdue } from './steps.ts';
  import { memberText as s } from '#messages';

  let { assignment }: { assignment: OwnAssignment } = $props();
  let when = $derived(dateTime(assignment.due_at));
</script>

{#if assignment.due_at && assignment.rounds.length === 0}
  <p class="small soft">{isOverdue(assignment) ? s.overdue({ when }) : s.due({ when })}</p>
{/if}
