<!-- Several people from a pasted list or a file, one request after the other. What was refused
     stays in the field. -->
<script lang="ts">
  import { onMount, tick, untrack } from 'svelte';
  import { ApiError } from '../api/client.ts';
  import { api } from '../shared/api/admin.ts';
  import type { Person, Role } from '../api/types.ts';
  import type { ListedPerson } from '../shared/imports/api.ts';
  import { isImportable, ListImport } from '../shared/imports/list.svelte.ts';
  import ListFields from '../shared/imports/ListFields.svelte';
  import { offeredRoles, roleDescription, roleName } from '../shared/people/roleNames.ts';
  import { admin, imports, t } from '#messages';
  import Field from './Field.svelte';
  import { Form, needed } from './form.svelte.ts';
  import FormTrouble from './FormTrouble.svelte';
  import Notice from './Notice.svelte';

  interface Props {
    // What was typed for one person already.
    text: string;
    defaultRole: Role;
    onadded: (person: Person) => void;
    onclose: () => void;
  }
  let { text, defaultRole, onadded, onclose }: Props = $props();
  const form = new Form();
  const list = new ListImport(untrack(() => text));
  let role = $state(untrack(() => defaultRole));
  let added = $state(0);
  let progress = $state('');
  let field = $state<{ focus: () => void }>();
  let closed = false;
  // A program has no link; it is added alone.
  const roles = offeredRoles().filter((option) => option !== 'service');

  onMount(() => {
    field?.focus();
    return () => (closed = true);
  });

  async function addAll(): Promise<void> {
    const read = await list.confirmed();
    if (!read) return;
    if (list.preview && !read.rows.some(isImportable)) throw new Error(imports.nothingReady);
    const refused: ListedPerson[] = [];
    let n = 0;
    try {
      for (const row of read.rows) {
        if (closed) return;
        progress = admin.people.addingOf({ n: n + 1, all: read.rows.length });
        const problem = row.problem ?? (await add(row));
        if (problem) refused.push({ ...row, problem });
        n += 1;
      }
    } finally {
      list.finish(read, [...refused, ...read.rows.slice(n)]);
    }
  }
  // Why this one was refused. Whatever would happen to all others too is thrown.
  async function add({ name, email }: ListedPerson): Promise<string> {
    try {
      const person = await api.addPerson({
        display_name: name || email.replace(/@.*/, ''),
        email,
        role,
      });
      added += 1;
      onadded(person);
      return '';
    } catch (error) {
      if (!(error instanceof ApiError) || error.fields.length === 0) throw error;
      return error.fields.map(({ detail }) => detail).join(' ');
    }
  }
  async function send(event: SubmitEvent): Promise<void> {
    progress = imports.reading;
    const checks = { csv: list.preview ? undefined : needed(list.text) };
    const done = await form.submit(event, checks, addAll);
    if (closed || !done || list.preview || list.reading) return;
    if (list.rejected.length === 0) return onclose();
    await tick();
    field?.focus();
  }
  async function back(): Promise<void> {
    list.back();
    await tick();
    field?.focus();
  }
</script>

<form class="stack" novalidate onsubmit={send}>
  <FormTrouble {form} />
  {#if added > 0 && !form.busy}<Notice kind="good" text={admin.people.addedMany({ n: added })} />{/if}
  <ListFields
    bind:this={field}
    {list}
    label={admin.people.list}
    about={admin.people.listAbout}
    error={form.errors['csv']}
    busy={form.busy}
    profiles={false}
  />
  <Field name="role" label={admin.people.roleOfAll} about={roleDescription(role)}>
    {#snippet children(wiring)}
      <select {...wiring} class="input" disabled={form.busy} bind:value={role}>
        {#each roles as option (option)}<option value={option}>{roleName(option)}</option>{/each}
      </select>
    {/snippet}
  </Field>
  <div class="row end">
    {#if list.preview && !form.busy}
      <button class="button quiet" type="button" onclick={back}>{imports.back}</button>
    {/if}
    <button
      class="button"
      type="button"
      aria-disabled={form.busy}
      onclick={() => !form.busy && onclose()}>{added > 0 ? admin.people.done : t.cancel}</button
    >
    <button class="button primary" type="submit" aria-disabled={form.busy}
      >{form.busy ? progress : admin.people.addAll}</button
    >
  </div>
</form>

<style>
  .end {
    justify-content: flex-end;
  }
</style>
