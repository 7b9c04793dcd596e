<!-- Adds a list of people with one role, once the admin has seen who they are. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { ApiError } from '../../api/client.ts';
  import type { Person } from '../../api/types.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import { api } from '../../shared/api/admin.ts';
  import { type ListedPerson, readList } from '../../shared/imports/api.ts';
  import { ListImport, type Outcome } from '../../shared/imports/list.svelte.ts';
  import ListDialog from '../../shared/imports/ListDialog.svelte';
  import {
    offeredRoles,
    type RoleChoice,
    roleDescription,
    roleOptions,
    storedRole,
  } from '../../shared/people/roleNames.ts';
  import { addListText, admin } from '#messages';
  import Select from '../../ui/Select.svelte';
  import { allowCoaching } from './coaching.ts';

  interface Props {
    // What was typed for one person already.
    text: string;
    defaultRole: RoleChoice;
    onadded: (person: Person) => void;
    onclose: () => void;
  }
  let { text, defaultRole, onadded, onclose }: Props = $props();
  const form = new Form();
  const list = new ListImport(
    untrack(() => text),
    { read: readList, invites: true },
  );
  // A service account has no invitation, so it is added alone.
  const options = roleOptions(offeredRoles().filter((value) => value !== 'service'));
  let role = $state(untrack(() => defaultRole));
  let progress = $state('');
  let added = 0;
  let isClosed = false;

  onDestroy(() => (isClosed = true));

  // Returns why this row was refused. A failure that would meet every row is thrown.
  async function addRow({ name, email }: ListedPerson): Promise<string | null> {
    const display_name = name || email.replace(/@.*/, '');
    try {
      const person = await api.addPerson({ display_name, email, role: storedRole(role) });
      let is_coach = false;
      try {
        if (role === 'coach') await allowCoaching(person.id, true);
        is_coach = role === 'coach';
      } finally {
        // The account and its invitation exist either way.
        onadded({ ...person, is_coach });
      }
      added += 1;
      return null;
    } catch (error) {
      if (!(error instanceof ApiError) || error.fields.length === 0) throw error;
      return error.fields.map(({ detail }) => detail).join(' ');
    }
  }

  async function add(): Promise<string> {
    const rows = list.ready;
    const outcomes: Outcome[] = [];
    try {
      for (const row of rows) {
        if (isClosed) break;
        progress = admin.people.addingOf({ n: outcomes.length + 1, all: rows.length });
        outcomes.push({ row, problem: await addRow(row) });
      }
    } finally {
      list.record(outcomes);
    }
    return added > 0 ? admin.people.addedMany({ n: added }) : '';
  }

  function finish(): void {
    if (!isClosed && list.rejected.length === 0) onclose();
  }
</script>

<ListDialog
  title={admin.people.addManyTitle}
  label={admin.people.list}
  about={admin.people.listAbout}
  {list}
  {form}
  action={admin.people.addAll}
  consequence={addListText.consequence}
  {progress}
  {add}
  onadded={finish}
  {onclose}
>
  {#snippet settings()}
    <Select
      name="role"
      label={admin.people.roleOfAll}
      about={roleDescription(storedRole(role), role === 'coach')}
      {options}
      disabled={form.busy}
      bind:value={role}
    />
  {/snippet}
</ListDialog>
