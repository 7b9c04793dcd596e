<!-- The groups that a person coaches or belongs to. An admin sees all of them. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import Users from '@lucide/svelte/icons/users';
  import { Form, needed } from '../../../parts/form.svelte.ts';
  import PageHead from '../../../parts/PageHead.svelte';
  import { go } from '../../../router.svelte.ts';
  import { session } from '../../../session.svelte.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { PagedList } from '../../../ui/pagedList.svelte.ts';
  import ShowMore from '../../../ui/ShowMore.svelte';
  import Table from '../../../ui/Table.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { groupsApi } from '../api.ts';
  import LeaveGroup from '../group/LeaveGroup.svelte';
  import { groupText as s } from '#messages';
  import { coachNames } from '../coachNames.ts';

  const groups = new PagedList(groupsApi.list);
  const form = new Form();
  let adding = $state(false);
  let name = $state('');
  let rows = $derived(
    [...(groups.value?.items ?? [])].sort(
      (a, b) => Number(!!a.archived_at) - Number(!!b.archived_at),
    ),
  );

  async function run(): Promise<void> {
    const { id } = await groupsApi.create(name.trim());
    if (session.me) session.me.has_groups = true;
    go(`/groups/${id}`);
  }
</script>

{#snippet add()}<Button variant="primary" onclick={() => (adding = true)}>
    <Plus />{s.add}
  </Button>{/snippet}

<div class="stack">
  <PageHead title={s.title}>
    {#if session.me?.may_coach && rows.length > 0}{@render add()}{/if}
  </PageHead>
  <Loaded resource={groups}>
    {#if rows.length > 0}
      <Table label={s.title} columns={[s.name, s.members]} {rows}>
        {#snippet cells(group)}
          <th scope="row">
            <a href="/groups/{group.id}"><bdi>{group.name}</bdi></a>
            <p class="small soft">{s.coachedBy(coachNames(group.coaches))}</p>
          </th>
          <td>
            {#if group.archived_at}<Badge>{s.archived}</Badge>{/if}
            {#if group.role === 'member'}<LeaveGroup
                {group}
                onleft={() => groups.load()}
              />{:else}{s.memberCount({ count: group.members ?? 0 })}{/if}
          </td>
        {/snippet}
      </Table>
    {:else if session.me?.may_coach}
      <EmptyState icon={Users} title={s.first} text={s.firstAbout} children={add} />
    {:else}
      <EmptyState icon={Users} title={s.none} text={s.noneAbout}>
        <Button href="/practise">{s.toPractise}</Button>
      </EmptyState>
    {/if}
    <ShowMore list={groups} />
  </Loaded>
</div>
{#if adding}
  <FormDialog
    title={s.add}
    action={s.create}
    {form}
    checks={{ name: needed(name) }}
    {run}
    onclose={() => (adding = false)}
  >
    <TextField
      name="name"
      autocomplete="off"
      label={s.name}
      placeholder={s.nameExample}
      error={form.errors['name']}
      bind:value={name}
    />
  </FormDialog>
{/if}

<style>
  p {
    margin-block: calc(-1 * var(--s1)) var(--s2);
    font-weight: 400;
  }
</style>
