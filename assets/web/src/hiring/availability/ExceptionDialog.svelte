<!-- Adds dates on which the weekly hours do not apply. -->
<script lang="ts">
  import { type Checks, Form } from '../../parts/form.svelte.ts';
  import { availability } from '#messages';
  import FormDialog from '../../ui/FormDialog.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import TextField from '../../ui/TextField.svelte';
  import type { HoursException } from './api.ts';
  import { USUAL_HOURS } from './draft.svelte.ts';
  import TimeRange from './TimeRange.svelte';
  import { checkDates, isOrdered } from './times.ts';

  interface Props {
    today: string;
    onadd: (exception: HoursException) => void;
    onclose: () => void;
  }
  let { today, onadd, onclose }: Props = $props();
  const s = availability.exceptions;
  const form = new Form();
  const KINDS = [
    { value: 'off', label: availability.hours.off },
    { value: 'other', label: s.other },
  ] as const;

  let from = $state('');
  let last = $state('');
  let kind = $state<'off' | 'other'>('off');
  let hours = $state({ ...USUAL_HOURS });
  let until = $derived(last || from);

  let checks: Checks = $derived({
    ...checkDates(from, last, today),
    hours: kind === 'other' && !isOrdered(hours) ? availability.hours.order : undefined,
  });

  async function run(): Promise<void> {
    onadd({ from, until, hours: kind === 'off' ? [] : [{ ...hours }] });
    onclose();
  }
</script>

<FormDialog title={s.title} action={s.confirm} {form} {checks} {run} {onclose}>
  <div class="dates">
    <TextField name="from" type="date" label={s.first} error={form.errors.from} bind:value={from} />
    <TextField
      name="until"
      type="date"
      label={s.last}
      optional
      error={form.errors.until}
      bind:value={last}
    />
  </div>
  <Segmented label={s.kind} options={KINDS} bind:value={kind} />
  {#if kind === 'other'}<TimeRange label={s.other} bind:from={hours.from} bind:to={hours.to} />{/if}
  <p class="small soft">{s.kept}</p>
</FormDialog>

<style>
  .dates {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(10rem, 1fr));
    gap: var(--s4);
  }
</style>
