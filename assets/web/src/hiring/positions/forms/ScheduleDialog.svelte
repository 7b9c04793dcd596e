<!-- Schedules one candidate or many in one form. A time that has passed is logged as held. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import { saying } from '../../../api/client.ts';
  import type { Appointment, Position } from '../../../api/hiring.ts';
  import type { PipelineRow } from '../../../shared/api/pipeline.ts';
  import { type Checks, Form } from '../../../parts/form.svelte.ts';
  import Modal from '../../../parts/Modal.svelte';
  import Notice from '../../../parts/Notice.svelte';
  import { scheduleApi } from '../../../shared/schedule/api.ts';
  import type { Format } from '../../../shared/rounds/format.ts';
  import { markHeld } from '../../../shared/schedule/held.ts';
  import { session } from '../../../session.svelte.ts';
  import LanguageSelect from '../../../realtime/speech/LanguageSelect.svelte';
  import { positionLanguageLabel } from '../../../realtime/speech/languageName.ts';
  import { appointmentText as s, heldText, t } from '#messages';
  import Button from '../../../ui/Button.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import {
    areSent,
    type DraftRead,
    leadOf,
    newDraft,
    readDraft,
  } from '../../../positions/appointment.ts';
  import { allZones } from '../../../positions/zone.ts';
  import { loadColleagues } from './colleagues.ts';
  import FormActions from './FormActions.svelte';
  import Invitations from './Invitations.svelte';
  import PlaceFields from './PlaceFields.svelte';
  import { defaultsOf, type Series, type Slot, slotsByRound } from './series.ts';
  import SeriesFields from './SeriesFields.svelte';

  interface Props {
    position: Position;
    candidates: readonly PipelineRow[];
    past?: boolean;
    ondone: () => void;
    onclose: () => void;
  }
  interface Result {
    name: string;
    appointment: Appointment;
    isLogged: boolean;
    // Why a past interview could not be marked as held.
    problem: string;
  }
  let { position, candidates, past = false, ondone, onclose }: Props = $props();
  const { id, rounds } = untrack(() => position);
  const rows = untrack(() => [...candidates]);
  const names = rows.map((row) => row.display_name);
  const zones = allZones();
  const form = new Form();
  const staff = loadColleagues();
  let zone = $state(newDraft(0).zone);
  let place = $state('');
  let spoken_language = $state('');
  let plan = $state<Series[]>([]);
  let results = $state<Result[]>([]);
  let isFinished = $state(false);
  let isClosed = false;
  onDestroy(() => (isClosed = true));

  $effect.pre(() => {
    const people = staff.value;
    if (!people || untrack(() => plan.length + results.length > 0)) return;
    const lead = session.me?.id ?? '';
    plan = slotsByRound(rows, rounds).map(([round, slots]) => ({
      ...defaultsOf(round, people),
      lead,
      slots,
    }));
  });

  const formatOf = (round: string): Format =>
    rounds.find((one) => one.id === round)?.format ?? 'video';
  // The place is for the rounds of one format, so that a meeting link never replaces an address.
  let placed = $derived(
    rounds.find((one) => one.format !== 'phone' && plan.some(({ round }) => round === one.id)),
  );
  let format = $derived(placed ? formatOf(placed.id) : 'phone');
  const placeOf = (round: string): string => (placed && formatOf(round) === format ? place : '');
  const read = ({ minutes, round }: Series, { date, time }: Slot): DraftRead =>
    readDraft({ date, time, zone, minutes, place: placeOf(round) }, zones, Date.now());
  let reads = $derived(plan.flatMap((series) => series.slots.map((slot) => read(series, slot))));
  let action = $derived(
    past || reads.every((one) => one.isLogged)
      ? heldText.log
      : s.schedule.submit({ n: reads.length }),
  );
  let scheduled = $derived(results.filter((one) => !one.isLogged).map(({ name }) => name));
  let followUps = $derived(
    results.filter((one) => one.isLogged || one.appointment.warnings || !areSent(one.appointment)),
  );

  function allChecks(): Checks {
    const all: Checks = {};
    for (const [n, series] of plan.entries()) {
      if (series.interviewers.length === 0) all[`interviewers-${n}`] = s.fields.needInterviewer;
      for (const slot of series.slots) {
        const { checks, body, isLogged } = read(series, slot);
        const { starts_at, time, minutes, ...shared } = checks;
        Object.assign(all, shared, { [`time-${slot.id}`]: time, [`minutes-${n}`]: minutes });
        all[`date-${slot.id}`] = past && body && !isLogged ? s.fields.notPast : starts_at;
      }
    }
    return all;
  }
  const log = ({ interview_id }: Appointment): Promise<string> =>
    markHeld(interview_id).then(() => '', saying);

  async function create(series: Series, slot: Slot): Promise<void> {
    const { body, isLogged, checks } = read(series, slot);
    if (!body) throw new Error(Object.values(checks).find(Boolean));
    const { round, interviewers } = series;
    const request = { ...body, candidate: slot.id, round, interviewers, lead: leadOf(series) };
    const language = spoken_language ? { spoken_language } : {};
    const appointment = await scheduleApi.create(id, { ...request, ...language });
    const problem = isLogged ? await log(appointment) : '';
    results.push({ name: slot.name, appointment, isLogged, problem });
  }
  // After a failure the form keeps only those who are not scheduled, so a retry repeats nothing.
  async function createAll(): Promise<void> {
    const created: Slot[] = [];
    try {
      for (const series of plan) {
        for (const slot of series.slots) {
          if (isClosed) return;
          await create(series, slot).catch((error: unknown) => {
            throw new Error(s.schedule.failed({ name: slot.name, why: saying(error) }));
          });
          created.push(slot);
        }
      }
    } finally {
      for (const series of plan)
        series.slots = series.slots.filter((one) => !created.includes(one));
      plan = plan.filter(({ slots }) => slots.length > 0);
      if (created.length > 0) ondone();
    }
    isFinished = true;
    if (followUps.length > 0) return;
    toast.show(s.schedule.done({ names: scheduled, count: scheduled.length }));
    onclose();
  }
  async function logAgain(result: Result): Promise<void> {
    result.problem = await log(result.appointment);
    ondone();
  }
  // Those who were scheduled before a failure may still need their invitation.
  function cancel(): void {
    if (followUps.length > 0 && !form.busy) isFinished = true;
    else onclose();
  }
  const submit = (event: SubmitEvent): void => void form.submit(event, allChecks(), createAll);
  const focusDate = (element: HTMLElement): void =>
    element.querySelector<HTMLElement>('[type="date"]')?.focus();
</script>

<Modal
  open
  title={past ? s.schedule.pastTitle({ names }) : s.schedule.title({ names, count: names.length })}
  {onclose}
>
  {#if isFinished}
    <div class="stack result" tabindex="-1" {@attach (element) => element.focus()}>
      {#if scheduled.length > 0}<Notice
          kind="good"
          text={s.schedule.done({ names: scheduled, count: scheduled.length })}
        />{/if}
      {#each followUps as result, n (result.appointment.interview_id)}
        {@const { name, appointment, problem } = result}
        {#if problem}
          <Notice kind="bad" text={heldText.notMarked({ name, cause: problem })}>
            <Button onclick={() => logAgain(result)}>{t.retry}</Button>
          </Notice>
        {:else if result.isLogged}
          <Notice kind="good" text={heldText.logged({ name })} />
          {#if appointment.people.some((one) => one.person_id === session.me?.id)}
            <p><a href="/scorecards/{appointment.interview_id}">{heldText.rate}</a></p>
          {/if}
        {:else if rows.length > 1}
          <Disclosure title={s.change.title({ name })} open={n === 0 || !!appointment.warnings}>
            <Invitations {appointment} justSaved />
          </Disclosure>
        {:else}
          <Invitations {appointment} justSaved />
        {/if}
      {/each}
    </div>
    <FormActions><Button onclick={onclose}>{s.emails.done}</Button></FormActions>
  {:else}
    <Loaded resource={staff}>
      {#snippet children(people)}
        <form class="stack" novalidate onsubmit={submit} {@attach focusDate}>
          {#if scheduled.length > 0 && !form.busy}
            <Notice
              kind="good"
              text={s.schedule.done({ names: scheduled, count: scheduled.length })}
            />
          {/if}
          <SeriesFields {rounds} {people} isBulk={rows.length > 1} {read} {form} bind:plan />
          <PlaceFields {form} {format} address={placed?.address ?? ''} bind:zone bind:place />
          <LanguageSelect
            fallback={positionLanguageLabel(position.spoken_language)}
            bind:value={spoken_language}
          />
          {#if reads.some((one) => one.isLogged)}<Notice text={heldText.logAbout} />{/if}
          <FormActions {form}>
            <Button onclick={cancel}>{t.cancel}</Button>
            <Button variant="primary" submit busy={form.busy}>
              {form.busy
                ? s.schedule.progress({
                    current: Math.min(results.length + 1, rows.length),
                    total: rows.length,
                  })
                : action}
            </Button>
          </FormActions>
        </form>
      {/snippet}
    </Loaded>
  {/if}
</Modal>

<style>
  .result {
    outline: none;
    scroll-margin-block-start: 6rem;
  }
</style>
