<!-- Copies an assignment to a group of the same coach, and opens the copy. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { assignmentEditorText as s } from '#messages';
  import { Draft } from '../../../lib/draft.svelte.ts';
  import { Form, needed } from '../../../parts/form.svelte.ts';
  import { go } from '../../../router.svelte.ts';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import Select from '../../../ui/Select.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import type { Assignment } from '../api.ts';
  import { endOf, isAhead } from '../assignment/dueDate.ts';
  import { editorApi } from './api.ts';
  import EmailChoice from './EmailChoice.svelte';

  let { assignment, onclose }: { assignment: Assignment; onclose: () => void } = $props();
  const original = untrack(() => assignment);
  const form = new Form();
  const groups = new Resource(editorApi.groups);
  const draft = new Draft(`assignment-copy.${original.id}`);

  let title = $state(draft.text || original.title);
  let day = $state('');
  let picked = $state<string>();
  let email = $state<{ recipients: () => string[] }>();

  let targets = $derived(
    (groups.value?.items ?? []).filter((one) => one.role === 'coach' && !one.archived_at),
  );
  let other = $derived(targets.find((one) => one.id !== original.group_id));
  let target = $derived(targets.find((one) => one.id === picked) ?? other ?? targets[0]);
  let options = $derived(
    targets.map(({ id, name }) => ({
      value: id,
      label: id === original.group_id ? s.thisGroup({ name }) : name,
    })),
  );
  let checks = $derived({
    title: needed(title),
    due_at: !day || isAhead(day) ? undefined : s.badDue,
  });

  async function run(): Promise<void> {
    if (!target) return groups.load();

    const { id: group_id, name } = target;
    const email_to = email?.recipients() ?? [];
    const copy = await editorApi.copy(original.id, {
      group_id,
      title,
      due_at: endOf(day),
      email_to,
    });

    draft.text = '';
    onclose();
    go(`/assignments/${copy.id}`);
    toast.show(s.copied({ name }));
  }
</script>

<FormDialog title={s.copyTitle} action={s.copy} {form} {checks} {run} {onclose}>
  <p class="soft">{s.copyAbout}</p>
  <TextField
    name="title"
    autocomplete="off"
    label={s.title}
    error={form.errors['title']}
    bind:value={() => title, (next) => (title = draft.text = next)}
  />
  <Loaded resource={groups}>
    {#if target}
      <Select
        name="group"
        label={s.group}
        {options}
        value={target.id}
        onchange={(id) => (picked = id)}
      />
      <TextField
        optional
        name="due_at"
        type="date"
        label={s.dueDate}
        about={s.dueAbout}
        error={form.errors['due_at']}
        bind:value={day}
      />
      {#key target.id}<EmailChoice bind:this={email} groupId={target.id} />{/key}
    {:else}
      <p role="status">{s.noGroup}</p>
    {/if}
  </Loaded>
</FormDialog>
