<!-- The groups that a person coaches, or for an admin all. It is also a coach's home page. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import Users from '@lucide/svelte/icons/users';
  import { untrack } from 'svelte';
  import { allPages } from '../../../lib/api/pages.ts';
  import { Form, needed } from '../../../parts/form.svelte.ts';
  import PageHead from '../../../parts/PageHead.svelte';
  import { go, router } from '../../../router.svelte.ts';
  import { session } from '../../../session.svelte.ts';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import Table from '../../../ui/Table.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { groupsApi } from '../api.ts';
  import { keepFresh } from '../refresh.ts';
  import { recountWith } from '../waiting.svelte.ts';
  import { assignmentText, groupText as s } from '#messages';
  import { coachNames } from '../coachNames.ts';

  const groups = new Resource(() => allPages(groupsApi.list));
  const form = new Form();
  let adding = $state(false);
  let name = $state('');
  let rows = $derived(
    (groups.value?.items ?? [])
      .filter(({ members }) => members !== null)
      .sort((a, b) => Number(!!a.archived_at) - Number(!!b.archived_at)),
  );

  keepFresh(() => groups.load());
  recountWith(() => groups.value?.items.map(({ to_review }) => to_review));
  $effect(() => {
    const to = destination();
    if (to) untrack(() => go(to, { replace: true }));
  });

  function destination(): string | null {
    if (session.me && !session.me.may_coach) return '/account';
    if (router.path !== '/' || !groups.value) return null;

    const [first, second] = rows.filter(
      ({ role, archived_at }) => role === 'coach' && !archived_at,
    );
    // An admin may coach without having asked for it.
    if (!first && session.me?.role !== 'candidate') return '/practise';
    return first && !second ? `/groups/${first.id}` : '/groups';
  }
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
      <Table label={s.title} columns={[s.name, assignmentText.status, s.members]} {rows}>
        {#snippet cells(group)}
          <th scope="row">
            <a href="/groups/{group.id}"><bdi>{group.name}</bdi></a>
            <p class="small soft">{s.coachedBy(coachNames(group.coaches))}</p>
          </th>
          <td>
            {#if group.archived_at}
              <Badge>{s.archived}</Badge>
            {:else if group.to_review}
              <Badge tone="info">{assignmentText.toReview({ count: group.to_review })}</Badge>
            {/if}
            {#if group.check_list}<Badge tone="warn">{s.listCheck.check}</Badge>{/if}
          </td>
          <td>{s.memberCount({ count: group.members ?? 0 })} </td>
        {/snippet}
      </Table>
    {:else if session.me?.may_coach}
      <EmptyState icon={Users} title={s.first} text={s.firstAbout} children={add} />
    {/if}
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
