<!-- The state of a member's hand-in. Before a practice, it shows only that it is overdue. -->
<script lang="ts">
  import Badge from '../../../ui/Badge.svelte';
  import type { OwnAssignment } from './api.ts';
  import { isOverdue } from './steps.ts';
  import { memberText as s } from '#messages';

  let { assignment }: { assignment: OwnAssignment } = $props();
  let { gone, complete, state, answered, questions } = $derived(assignment.status);
  let isAccepted = $derived(
    assignment.status.outcome === 'accepted' && assignment.status.waiting === 0,
  );
</script>

{#if assignment.status.redo && !assignment.status.excused}
  <Badge tone="warn">{s.states.redo}</Badge>
{:else if isAccepted}
  <Badge tone="good">{s.states.accepted}</Badge>
{:else if assignment.unread}
  <Badge tone="info">{s.states.unread}</Badge>
{:else if gone}
  <Badge>{gone === 'deleted' ? s.states.deleted : s.states.takenBack}</Badge>
{:else if complete && state === 'reviewed'}
  <Badge tone="good">{s.states.reviewed}</Badge>
{:else if complete}
  <Badge>{s.states.handedIn}</Badge>
{:else if answered > 0}
  <Badge tone="warn">{s.states.partly({ answered, questions })}</Badge>
{:else if assignment.open && isOverdue(assignment)}
  <Badge tone="warn">{s.states.overdue}</Badge>
{:else if state === 'started' && !assignment.status.excused}
  <Badge tone="warn">{s.states.private}</Badge>
{/if}
