<!-- Adds candidates to another position with their CVs, if they have agreed to that. -->
<script lang="ts">
  import { hiring } from '../../api/hiring.ts';
  import { allPages } from '../../lib/api/pages.ts';
  import { Form, needed } from '../../parts/form.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import { pipeline } from '../../shared/api/pipeline.ts';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import FormDialog from '../../ui/FormDialog.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Select from '../../ui/Select.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { someNames } from '../../shared/staffing/someNames.ts';
  import { copyText as s, directoryText } from '#messages';
  import { peopleOf, type Row } from './rows.ts';
  import { namesOf } from './rules.ts';

  interface Props {
    rows: Row[];
    ondone?: () => unknown;
    onclose: () => void;
  }
  let { rows, ondone, onclose }: Props = $props();
  const form = new Form();
  const positions = new Resource(() => allPages(hiring.positions));
  let options = $derived(
    (positions.value?.items ?? [])
      .filter(({ id, closed_at }) => !closed_at && rows.some((row) => row.position_id !== id))
      .map(({ id, title }) => ({ value: id, label: title })),
  );
  let to = $derived(options.length === 1 ? (options[0]?.value ?? '') : '');
  let agreed = $state(false);
  let copied = $derived(rows.filter((row) => row.position_id !== to));
  let toAsk = $derived(namesOf(copied.filter((row) => !row.other_positions)));
  let checks = $derived({
    to: needed(to),
    agreed: toAsk.length > 0 && !agreed ? s.notAgreed : undefined,
  });

  async function run(): Promise<void> {
    let added = 0;
    for (const [from, people] of Object.entries(peopleOf(copied))) {
      added += await pipeline.copy(from, people, to, agreed);
    }
    const position = options.find(({ value }) => value === to)?.label ?? '';
    const partial = added === 0 ? s.done.none : s.done.some;
    const message = added === rows.length ? s.done.all : partial;
    const text = message({ count: rows.length, names: namesOf(rows), added, position });
    await ondone?.();
    toast.show(text);
    onclose();
  }
</script>

<FormDialog
  title={s.title({ names: namesOf(rows), count: rows.length })}
  action={s.action}
  {form}
  {checks}
  {run}
  {onclose}
>
  <Loaded resource={positions}>
    {#if options.length === 0}
      <Notice text={s.none}><Button href="/positions">{directoryText.toPositions}</Button></Notice>
    {:else}
      <Select
        name="to"
        label={s.position}
        about={s.about}
        options={[{ value: '', label: s.choose }, ...options]}
        error={form.errors['to']}
        bind:value={to}
      />
      {#if toAsk.length > 0}
        <Checkbox
          name="agreed"
          label={s.agreed({ count: toAsk.length, names: someNames(toAsk) })}
          about={s.agreedAbout}
          bind:checked={agreed}
        />
      {/if}
      {#if form.errors['agreed']}<Notice kind="bad" text={form.errors['agreed']} />{/if}
    {/if}
  </Loaded>
</FormDialog>
