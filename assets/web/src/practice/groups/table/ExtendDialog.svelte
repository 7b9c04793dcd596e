<!-- Gives one member a later due date for one assignment, or removes it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { extensionText as s } from '#messages';
  import { saying } from '../../../api/client.ts';
  import { date } from '../../../formats.ts';
  import { Form } from '../../../parts/form.svelte.ts';
  import Notice from '../../../parts/Notice.svelte';
  import Button from '../../../ui/Button.svelte';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import Select from '../../../ui/Select.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { groupsApi, type TableRow } from '../api.ts';
  import { dayOf, endOf } from '../assignment/dueDate.ts';
  import type { Term } from './term.svelte.ts';

  let { term, row, onclose }: { term: Term; row: TableRow; onclose: () => void } = $props();
  const form = new Form();
  const { display_name: name, person_id, cells } = untrack(() => row);
  const options = untrack(() => term.columns)
    .map(({ id, title, due_at }, n) => ({ value: id, label: title, due_at, status: cells[n] }))
    .filter(({ due_at }) => due_at);

  let id = $state((options.find(({ status }) => !status?.complete) ?? options.at(-1))?.value ?? '');
  let chosen = $derived(options.find(({ value }) => value === id));
  let day = $derived(dayOf(chosen?.status?.extended_to));
  let forAll = $derived({ day: date(chosen?.due_at) });
  let isLater = $derived(Date.parse(day) > Date.parse(dayOf(chosen?.due_at)));
  let problem = $state('');

  async function save(due: string | null): Promise<void> {
    problem = '';
    await groupsApi.extend(id, person_id ?? '', due);
    await term.list.load();

    onclose();
    toast.show(due ? s.saved({ name, day: date(due) }) : s.removed({ name }));
  }
</script>

<FormDialog
  title={s.title({ name })}
  action={s.save}
  focus="select"
  checks={{ due_at: isLater ? undefined : s.tooEarly(forAll) }}
  run={() => save(endOf(day))}
  {form}
  {onclose}
>
  <Select name="assignment" label={s.assignment} {options} bind:value={id} />
  <TextField
    type="date"
    name="due_at"
    label={s.day}
    about={s.forAll(forAll)}
    error={form.errors['due_at']}
    bind:value={day}
  />
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  {#snippet secondary()}
    {#if chosen?.status?.extended_to}
      <Button
        variant="quiet"
        onclick={() => save(null).catch((error) => (problem = saying(error)))}
      >
        {s.remove}
      </Button>
    {/if}
  {/snippet}
</FormDialog>
