<!-- The state of a member's hand-in. It shows nothing before the first one, unless that is overdue. -->
<script lang="ts">
  import Badge from '../../../ui/Badge.svelte';
  import type { OwnAssignment } from './api.ts';
  import { isOverdue } from './steps.ts';
  import { memberText as s } from '#messages';

  let { assignment }: { assignment: OwnAssignment } = $props();
  let { gone, complete, state, answered, questions } = $derived(assignment.status);
</script>

{#if assignment.unread}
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
{/if}
