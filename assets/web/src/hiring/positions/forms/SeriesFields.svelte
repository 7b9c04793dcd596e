<!-- For each round that is being scheduled: its length, a time for each candidate, and the panel. -->
<script lang="ts">
  import type { Round } from '../../../api/hiring.ts';
  import type { Form } from '../../../parts/form.svelte.ts';
  import { appointmentText as s, formatText } from '#messages';
  import Select from '../../../ui/Select.svelte';
  import TextField from '../../../ui/TextField.svelte';
  import type { DraftRead } from '../../../positions/appointment.ts';
  import { type Colleague, wholeNumber } from '../../../positions/position.ts';
  import DayOffWarning from '../../availability/DayOffWarning.svelte';
  import PanelPicker from './PanelPicker.svelte';
  import {
    BREAK_MINUTES,
    defaultsOf,
    overlapOf,
    type Series,
    type Slot,
    suggestTimes,
  } from './series.ts';
  import TimeNotes from './TimeNotes.svelte';

  interface Props {
    plan: Series[];
    rounds: readonly Round[];
    people: readonly Colleague[];
    // Whether the dialog is for several candidates.
    isBulk: boolean;
    read: (series: Series, slot: Slot) => DraftRead;
    form: Form;
  }
  let { plan = $bindable(), rounds, people, isBulk, read, form }: Props = $props();
  // Each check is a request. Double bookings in later rows are reported after saving.
  const CHECKED_MAX = 10;

  function setMinutes(series: Series, text: string): void {
    series.minutes = text;
    const minutes = wholeNumber(text);
    if (minutes) suggestTimes(series.slots, minutes);
    form.errors = {};
  }
  function setRound(series: Series, id: string): void {
    const round = rounds.find((one) => one.id === id);
    if (round) Object.assign(series, defaultsOf(round, people));
    setMinutes(series, series.minutes);
  }
  function setTime(series: Series, slot: Slot, typed: Partial<Slot>): void {
    Object.assign(slot, typed, { isTyped: true });
    setMinutes(series, series.minutes);
  }
</script>

{#each plan as series, n (series)}
  {@const isByPhone = rounds.find(({ id }) => id === series.round)?.format === 'phone'}
  <div class="stack" class:divided={plan.length > 1}>
    <div class="fields">
      <Select
        name="round-{n}"
        label={s.fields.round}
        options={rounds.map(({ id, title }) => ({ value: id, label: title }))}
        bind:value={() => series.round, (id) => setRound(series, id)}
      />
      <TextField
        name="minutes-{n}"
        label={s.fields.minutes}
        inputmode="numeric"
        autocomplete="off"
        error={form.errors[`minutes-${n}`]}
        bind:value={() => series.minutes, (text) => setMinutes(series, text)}
      />
    </div>
    <div class="stack tight">
      {#if series.slots.length > 1}<p class="small soft">
          {s.schedule.follow({ minutes: BREAK_MINUTES })}
        </p>{/if}
      {#each series.slots as slot, row (slot.id)}
        {@const overlap = overlapOf(slot, series, plan)}
        <div>
          <div class="fields" class:named={isBulk}>
            {#if isBulk}<span class="name">{slot.name}</span>{/if}
            {#each ['date', 'time'] as const as type (type)}
              <TextField
                {type}
                name="{type}-{slot.id}"
                label={isBulk ? s.fields.ofCandidate[type]({ name: slot.name }) : s.fields[type]}
                hideLabel={isBulk}
                error={form.errors[`${type}-${slot.id}`]}
                bind:value={() => slot[type], (text) => setTime(series, slot, { [type]: text })}
              />
            {/each}
          </div>
          <TimeNotes
            read={read(series, slot)}
            typed={slot.time}
            people={row < CHECKED_MAX && !form.busy ? [slot.id, ...series.interviewers] : []}
            brief={isBulk}
          />
          {#if overlap}<p class="small warning" role="status">
              {s.time.overlaps({ name: overlap.name })}
            </p>{/if}
          {#if isByPhone && !slot.phone}<p class="small warning">{formatText.noNumber}</p>{/if}
          {#if slot.hasAdjustment}<p class="small soft">{s.time.adjustment}</p>{/if}
        </div>
      {/each}
    </div>
    <DayOffWarning dates={series.slots.map(({ date }) => date)} />
    <PanelPicker
      name="interviewers-{n}"
      {people}
      {form}
      bind:interviewers={series.interviewers}
      bind:lead={series.lead}
    />
    {#if isByPhone}<p class="small soft">{s.fields.byPhone}</p>{/if}
  </div>
{/each}

<style>
  .divided {
    padding-block-end: var(--s5);
    border-block-end: 1px solid var(--line);
  }
  .fields {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 8.375rem;
    gap: var(--s1) var(--s3);
  }
  .name {
    grid-column: 1 / -1;
    padding-block-start: 0.3125rem;
    font-weight: 560;
    overflow-wrap: anywhere;
  }
  .warning {
    color: var(--warn);
    font-weight: 530;
  }
  @media (min-width: 36rem) {
    .named {
      grid-template-columns: minmax(0, 1fr) 9.5rem 8.375rem;
    }
    .name {
      grid-column: auto;
    }
  }
</style>
