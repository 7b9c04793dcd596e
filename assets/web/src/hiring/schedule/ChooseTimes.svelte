<!-- Chooses a time for each candidate, and schedules them. A time that has passed is logged. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { isUnconfirmed, saying } from '../../api/client.ts';
  import { isLastActionUnconfirmed } from '../../lib/api/intents.ts';
  import { type Checks, Form } from '../../parts/form.svelte.ts';
  import { leadOf } from '../../positions/appointment.ts';
  import { explainStale, StaleStatus } from '../../shared/api/expectation.ts';
  import { expectedOf } from '../../shared/api/pipeline.ts';
  import { scheduleApi } from '../../shared/schedule/api.ts';
  import { markHeld } from '../../shared/schedule/held.ts';
  import { appointmentText as s, heldText, pickerText, pipelineText, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import CandidateList from './CandidateList.svelte';
  import ClockFields from './ClockFields.svelte';
  import DetailFields from './DetailFields.svelte';
  import { type Outcome, withoutWarnings } from './outcome.svelte.ts';
  import PanelList from './PanelList.svelte';
  import { confirmClashes } from './picker/check.ts';
  import PickerLayout from './picker/PickerLayout.svelte';
  import TimePicker from './picker/TimePicker.svelte';
  import PlaceField from './PlaceField.svelte';
  import { Placing } from './placing.svelte.ts';
  import type { Plan, Slot } from './plan.svelte.ts';
  import RoundField from './RoundField.svelte';

  interface Props {
    plan: Plan;
    outcome: Outcome;
    past?: boolean;
    onsent: () => unknown;
    oncancel: () => unknown;
  }
  let { plan, outcome, past = false, onsent, oncancel }: Props = $props();
  const form = new Form();
  const placing = new Placing(untrack(() => plan));
  placing.isTyping = untrack(() => past);
  let progress = $state.raw<{ current: number; total: number } | null>(null);

  let chosen = $derived(plan.slots.filter(({ date, time }) => date || time));
  let isLogged = $derived(placing.placed.length > 0 && placing.placed.every((one) => one.isLogged));
  let action = $derived.by(() => {
    if (progress) return s.schedule.progress(progress);
    if (past || isLogged) return heldText.log;
    const n = Math.max(1, chosen.length);
    return placing.clashes.length > 0 ? s.schedule.anyway({ n }) : s.schedule.submit({ n });
  });

  function checksOf(slot: Slot): Checks {
    const { checks, body, isLogged: isOver } = placing.read(slot);
    return past && body && !isOver ? { starts_at: s.fields.notPast } : checks;
  }

  // Reveals the fields that are wrong: those of the first such candidate, and those behind "Change".
  function check(): Checks {
    const interviewers = plan.interviewers.length > 0 ? undefined : s.fields.needInterviewer;
    const slots = chosen.length > 0 ? chosen : plan.slots.filter((one) => one === placing.active);
    const wrong = slots.find((slot) => Object.values(checksOf(slot)).some(Boolean));
    if (!wrong) return { interviewers };

    const checks = checksOf(wrong);
    placing.active = wrong;
    placing.isTyping ||= Boolean(checks['starts_at'] ?? checks['time']);
    plan.isChanging ||= Boolean(checks['minutes'] ?? checks['time_zone'] ?? checks['place']);
    return { ...checks, interviewers };
  }

  async function create(slot: Slot, isOverruled: boolean): Promise<void> {
    const { body, isLogged: isOver, checks } = placing.read(slot);
    if (!body) throw new Error(Object.values(checks).find(Boolean));

    const created = await scheduleApi.create(plan.position.id, {
      ...body,
      candidate: slot.row.person_id,
      expected: [expectedOf(slot.row)],
      round: plan.round.id,
      interviewers: plan.interviewers,
      lead: leadOf(plan),
    });
    const problem = isOver ? await markHeld(created.interview_id).then(() => '', saying) : '';
    const appointment = isOverruled ? withoutWarnings(created) : created;
    outcome.interviews.push({
      name: slot.row.display_name,
      appointment,
      isLogged: isOver,
      problem,
    });
  }

  // A candidate who has changed loses their time, so that the next click does not schedule them.
  async function explain(error: unknown, slot: Slot): Promise<Error> {
    if (isUnconfirmed(error)) {
      const text = t.labelled({ label: slot.row.display_name, value: saying(error) });
      return new Error(text, { cause: error });
    }

    const cause = await explainStale(error, plan.position.id, [slot.row]);
    const { display_name: name, stage } = slot.row;
    if (cause instanceof StaleStatus) {
      plan.update(cause.rows);
      Object.assign(slot, { date: '', time: '' });
      outcome.changed();
    }

    if (slot.row.stage === stage) return new Error(s.schedule.failed({ name, why: saying(cause) }));
    return new Error(s.schedule.stale({ name, status: pipelineText.stages[slot.row.stage] }));
  }

  // After a failure the form keeps only those who are not scheduled, so a retry repeats nothing.
  async function createAll(): Promise<void> {
    const slots = chosen;
    const dates = slots.map(({ date }) => date);
    await confirmClashes(placing.busy, dates, () => placing.clashes);
    const isOverruled = placing.clashes.length > 0;

    const created: Slot[] = [];
    try {
      for (const slot of slots) {
        if (outcome.isClosed) return;
        progress = { current: created.length + 1, total: slots.length };
        await create(slot, isOverruled).catch(async (error: unknown) => {
          throw await explain(error, slot);
        });
        created.push(slot);
      }
    } catch (error) {
      plan.slots = plan.slots.filter((slot) => !created.includes(slot));
      // An interview that was not confirmed would clash with itself.
      if (!isLastActionUnconfirmed()) void placing.busy.refresh(dates);
      throw error;
    } finally {
      progress = null;
      if (created.length > 0) outcome.changed();
    }
    onsent();
  }

  function pick(at: number): void {
    placing.pick(at);
    [form.errors, form.problem] = [{}, null];
  }
</script>

<form class="stack" novalidate onsubmit={(event) => form.submit(event, check(), createAll)}>
  {#if plan.isChanging}
    <DetailFields>
      <RoundField {plan} />
      <PlaceField
        {form}
        format={plan.format}
        address={plan.round.address}
        bind:value={plan.place}
      />
      <ClockFields
        {form}
        bind:minutes={plan.minutes}
        bind:zone={() => plan.zone, (typed) => placing.setZone(typed)}
      />
    </DetailFields>
  {/if}
  <PickerLayout {form} clashes={progress ? [] : placing.clashes}>
    {#snippet subject()}<CandidateList {placing} {form} />{/snippet}
    <TimePicker
      busy={placing.busy}
      needs={placing.needsOf(placing.active)}
      zone={placing.zone}
      minutes={placing.minutesOf(placing.active)}
      placed={placing.blocks}
      shown={placing.placed.find(({ slot }) => slot === placing.active)?.from}
      {past}
      onpick={pick}
    />
    {#snippet panel()}
      <PanelList
        people={plan.colleagues}
        busy={placing.busy}
        {form}
        bind:interviewers={plan.interviewers}
        bind:lead={plan.lead}
      />
    {/snippet}
    {#snippet summary()}
      {#if placing.placed.some((one) => one.isLogged)}
        {heldText.logAbout}
      {:else if !past && placing.clashes.length === 0}
        {pickerText.invites({ n: plan.slots.length })}
        {#if plan.format === 'phone'}{s.fields.byPhone}{/if}
      {/if}
    {/snippet}
    {#snippet buttons()}
      <Button busy={form.busy} onclick={oncancel}>{t.cancel}</Button>
      <Button variant="primary" submit busy={form.busy}>{action}</Button>
    {/snippet}
  </PickerLayout>
</form>
