<!-- Copies one assignment, or without `assignment` the whole term, to a group of the same coach. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { assignmentEditorText as s, groupText } from '#messages';
  import { Draft } from '../../../lib/draft.svelte.ts';
  import { Form, needed } from '../../../parts/form.svelte.ts';
  import { go } from '../../../router.svelte.ts';
  import Checkbox from '../../../ui/Checkbox.svelte';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import Select from '../../../ui/Select.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import type { Assignment, Group } from '../api.ts';
  import { dayOf, endOf, isAhead, startOf } from '../assignment/dueDate.ts';
  import { weekday } from '../table/shortDay.ts';
  import { editorApi, type EmailRequest } from './api.ts';
  import DateFields from './DateFields.svelte';
  import EmailChoice from './EmailChoice.svelte';
  import { firstDate, openedInTurn, shifted } from './termDates.ts';
  import TermDates from './TermDates.svelte';

  interface Props {
    group: Group;
    assignment?: Assignment;
    onclose: () => void;
  }
  let { group, assignment, onclose }: Props = $props();
  const NEW_GROUP = 'new';
  const original = untrack(() => assignment);
  const source = untrack(() => group.id);
  const form = new Form();
  const draft = new Draft(`assignment-copy.${original?.id ?? source}`);
  const found = new Resource(() =>
    Promise.all([
      editorApi.groups(),
      original ? [] : editorApi.term(source),
      original ? null : editorApi.recipients(source),
    ]),
  );

  // The title of the copy, or the name of the new group.
  let name = $state(draft.text || (original?.title ?? ''));
  let opens = $state('');
  let due = $state('');
  let firstDay = $state('');
  let opensInTurn = $state(false);
  let emailsAtOpening = $state(false);
  let picked = $state<string>();
  let email = $state<{ request: () => EmailRequest }>();

  let term = $derived(found.value?.[1] ?? []);
  let first = $derived(firstDate(term));
  let moved = $derived(shifted(term, firstDay));
  let copies = $derived(moved && opensInTurn ? openedInTurn(moved) : moved);
  let canOpenInTurn = $derived(openedInTurn(term).some((one, at) => one !== term[at]));
  let canEmail = $derived(!!found.value?.[2]?.sends_email && !!copies?.some((one) => one.opens_at));
  let active = $derived(
    (found.value?.[0].items ?? []).filter((one) => one.role === 'coach' && !one.archived_at),
  );
  let others = $derived(active.filter(({ id }) => id !== source));
  let options = $derived(
    original
      ? [...others, ...active.filter(({ id }) => id === source)].map(optionOf)
      : [{ value: NEW_GROUP, label: groupText.add }, ...others.map(optionOf)],
  );
  let target = $derived(picked ?? options[0]?.value);
  let isReady = $derived(!!found.value && !!target && (!!original || term.length > 0));
  let checks = $derived({
    title: original && needed(name),
    group_name: isReady && target === NEW_GROUP ? needed(name) : undefined,
    due_at: !due || isAhead(due) ? undefined : s.badDue,
    first_day: copies?.every(({ due_at }) => !due_at || isAhead(dayOf(due_at)))
      ? undefined
      : s.badFirstDay,
  });

  function optionOf({ id, name }: Group): { value: string; label: string } {
    return { value: id, label: id === source ? s.thisGroup({ name }) : name };
  }

  // The page to open, and the name of its group.
  async function copy(group_id: string): Promise<[string, string]> {
    if (original) {
      const dates = { opens_at: startOf(opens), due_at: endOf(due) };
      const body = { group_id, title: name, ...dates, ...email?.request() };
      const { id } = await editorApi.copy(original.id, body);
      return [`/assignments/${id}`, active.find((one) => one.id === group_id)?.name ?? ''];
    }

    const next = await editorApi.copyTerm(source, {
      ...(group_id === NEW_GROUP ? { group_name: name } : { group_id }),
      assignments: (copies ?? []).map(({ id, opens_at, due_at }) => ({ id, opens_at, due_at })),
      email_at_opening: canEmail && emailsAtOpening,
    });
    return [`/groups/${next.id}`, next.name];
  }

  async function run(): Promise<void> {
    if (!isReady || !target) return found.load();
    const [page, groupName] = await copy(target);

    draft.text = '';
    onclose();
    go(page);
    toast.show(s.copied({ name: groupName }));
  }
</script>

{#snippet nameField(field: string, label: string)}
  <TextField
    name={field}
    autocomplete="off"
    {label}
    error={form.errors[field]}
    bind:value={() => name, (next) => (name = draft.text = next)}
  />
{/snippet}

<FormDialog
  pinned
  title={s.copyTitle}
  action={original ? s.copy : s.copyTerm({ count: term.length })}
  {form}
  {checks}
  {run}
  {onclose}
>
  <p class="soft">{s.copyAbout}</p>
  {#if original}{@render nameField('title', s.title)}{/if}
  <Loaded resource={found}>
    {#if isReady && target}
      <Select
        name="group_id"
        label={s.group}
        {options}
        error={form.errors['group_id']}
        value={target}
        onchange={(id) => (picked = id)}
      />
      {#if original}
        <DateFields errors={form.errors} bind:opens bind:due />
        {#key target}<EmailChoice bind:this={email} groupId={target} {opens} />{/key}
      {:else}
        {#if target === NEW_GROUP}{@render nameField('group_name', groupText.name)}{/if}
        {#if first}
          <TextField
            name="first_day"
            type="date"
            label={s.firstDay}
            about={s.firstDayAbout({ day: weekday(first) })}
            error={form.errors['first_day']}
            bind:value={firstDay}
          />
        {/if}
        {#if canOpenInTurn}<Checkbox
            label={s.inTurn}
            about={s.inTurnAbout}
            bind:checked={opensInTurn}
          />{/if}
        {#if copies}<TermDates {copies} />{/if}
        {#if canEmail}<Checkbox label={s.emailAtOpenings} bind:checked={emailsAtOpening} />{/if}
      {/if}
    {:else}
      <p role="status">{original ? s.noGroup : s.noAssignments}</p>
    {/if}
  </Loaded>
</FormDialog>
