<!-- Gives one member more time for an assignment, excuses them from it, or undoes either. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { extensionText as s } from '#messages';
  import { date } from '../../../formats.ts';
  import { Form } from '../../../parts/form.svelte.ts';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import RadioGroup from '../../../ui/RadioGroup.svelte';
  import Select from '../../../ui/Select.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { groupsApi, type TableRow } from '../api.ts';
  import { dayOf, endOf } from '../assignment/dueDate.ts';
  import type { Term } from './term.svelte.ts';

  interface Props {
    term: Term;
    row: TableRow;
    onclose: () => void;
  }
  let { term, row, onclose }: Props = $props();
  const form = new Form();
  const { display_name: name, person_id, cells } = untrack(() => row);
  const person = person_id ?? '';
  const options = untrack(() => term.columns).map(({ id, title, due_at }, n) => ({
    value: id,
    label: title,
    due_at,
    status: cells[n],
  }));

  let id = $state((options.find(({ status }) => !status?.done) ?? options.at(-1))?.value ?? '');
  let chosen = $derived(options.find(({ value }) => value === id));
  let day = $derived(dayOf(chosen?.status?.extended_to));
  let rule = $derived.by((): string | undefined => {
    if (chosen?.status?.excused) return 'excused';
    return chosen?.status?.extended_to ? 'extended' : 'usual';
  });
  let forAll = $derived({ day: date(chosen?.due_at) });
  let isLater = $derived(Date.parse(day) > Date.parse(dayOf(chosen?.due_at)));
  let rules = $derived([
    { value: 'usual', label: chosen?.due_at ? s.usualDue(forAll) : s.usual },
    ...(chosen?.due_at ? [{ value: 'extended', label: s.extended }] : []),
    { value: 'excused', label: s.excused, about: s.excusedAbout },
  ]);

  async function run(): Promise<void> {
    const isExcused = rule === 'excused';
    const due = rule === 'extended' ? endOf(day) : null;
    if (!isExcused) await groupsApi.extend(id, person, due);
    await groupsApi.excuse(id, person, isExcused);
    await term.list.load();

    const names = { name, title: chosen?.label ?? '' };
    const message = due ? s.saved({ name, day: date(due) }) : s.removed(names);
    onclose();
    toast.show(isExcused ? s.wasExcused(names) : message);
  }
</script>

<FormDialog
  title={s.title({ name })}
  action={s.save}
  focus="select"
  checks={{ due_at: rule !== 'extended' || isLater ? undefined : s.tooEarly(forAll) }}
  {run}
  {form}
  {onclose}
>
  <Select name="assignment" label={s.assignment} {options} bind:value={id} />
  <RadioGroup name="rule" label={s.rule} options={rules} bind:value={rule} />
  {#if rule === 'extended'}
    <TextField
      type="date"
      name="due_at"
      label={s.day}
      error={form.errors['due_at']}
      bind:value={day}
    />
  {/if}
</FormDialog>
