<!-- Loads an assignment and its group for a coach. -->
<script lang="ts">
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { groupsApi } from '../api.ts';
  import AssignmentView from '../assignment/AssignmentView.svelte';

  let { id }: { id: string } = $props();
  const resource = new Resource(async () => {
    const assignment = await groupsApi.assignment(id);
    return { assignment, group: await groupsApi.one(assignment.group_id) };
  });
</script>

<Loaded {resource}>
  {#snippet children({ assignment, group })}
    <AssignmentView {assignment} {group} reload={() => resource.load()} />
  {/snippet}
</Loaded>
