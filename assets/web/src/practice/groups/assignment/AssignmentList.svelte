<!-- A group's assignments, with how many members have handed in. -->
<script lang="ts">
  import ClipboardList from '@lucide/svelte/icons/clipboard-list';
  import Plus from '@lucide/svelte/icons/plus';
  import { go } from '../../../router.svelte.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import Table from '../../../ui/Table.svelte';
  import { type Group, groupsApi } from '../api.ts';
  import { keepFresh } from '../refresh.ts';
  import { assignmentText as s } from '#messages';
  import AssignmentDialog from './AssignmentDialog.svelte';
  import { dueLabel, progressLabel } from './summary.ts';

  let { group }: { group: Group } = $props();
  const list = new Resource(() => groupsApi.assignments(group.id));
  let adding = $state(false);

  keepFresh(() => list.load());
</script>

{#snippet add()}
  {#if !group.archived_at}<Button variant="primary" onclick={() => (adding = true)}>
      <Plus />{s.add}
    </Button>{/if}
{/snippet}

<Loaded resource={list}>
  {#snippet children({ items })}
    {#if items.length > 0}
      <div>{@render add()}</div>
      <Table label={s.list} columns={Object.values(s.columns)} rows={items}>
        {#snippet cells(one)}
          <th scope="row"><a href="/assignments/{one.id}"><bdi>{one.title}</bdi></a></th>
          <td>
            {#if one.counts.to_review > 0}<Badge tone="info">
                {s.toReview({ count: one.counts.to_review })}
              </Badge>{/if}
          </td>
          <td>{dueLabel(one)}</td>
          <td>{progressLabel(one)}</td>
        {/snippet}
      </Table>
    {:else}
      <EmptyState icon={ClipboardList} title={s.none} text={s.noneAbout} children={add} />
    {/if}
  {/snippet}
</Loaded>
{#if adding}
  <AssignmentDialog
    groupId={group.id}
    onsaved={({ id }) => go(`/assignments/${id}`)}
    onclose={() => (adding = false)}
  />
{/if}
