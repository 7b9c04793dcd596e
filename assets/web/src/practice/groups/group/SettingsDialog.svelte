<!-- Renames a group, and limits who can join it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Form, needed } from '../../../parts/form.svelte.ts';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { type Group, groupsApi } from '../api.ts';
  import { groupText as s } from '#messages';

  interface Props {
    group: Group;
    onchanged: () => Promise<unknown>;
    onclose: () => void;
  }
  let { group, onchanged, onclose }: Props = $props();
  const SEATS_MAX = 1000;
  const form = new Form();
  const before = untrack(() => group);
  let name = $state(before.name);
  let seats = $state(String(before.seats));
  let domains = $state(before.domains.join(', '));
  let fits = $derived(/^[1-9]\d*$/.test(seats.trim()) && Number(seats) <= SEATS_MAX);

  // Only changed fields are sent, which keeps another coach's changes to the others.
  async function run(): Promise<void> {
    const listed = domains.split(/[\s,;]+/).filter(Boolean);
    await groupsApi.change(group.id, {
      ...(name !== before.name && { name }),
      ...(Number(seats) !== before.seats && { seats: Number(seats) }),
      ...(listed.join() !== before.domains.join() && { domains: listed }),
    });
    await onchanged();
    onclose();
    toast.show(s.saved);
  }
</script>

<FormDialog
  title={s.settings}
  action={s.save}
  checks={{ name: needed(name), seats: fits ? undefined : s.badSeats({ most: SEATS_MAX }) }}
  {form}
  {run}
  {onclose}
>
  <TextField
    name="name"
    autocomplete="off"
    label={s.name}
    error={form.errors['name']}
    bind:value={name}
  />
  <TextField
    name="seats"
    inputmode="numeric"
    label={s.seats}
    error={form.errors['seats']}
    bind:value={seats}
  />
  <TextField
    name="domains"
    label={s.domains}
    about={s.domainsAbout}
    error={form.errors['domains']}
    bind:value={domains}
  />
</FormDialog>
