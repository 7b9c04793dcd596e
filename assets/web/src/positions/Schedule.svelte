<!-- An appointment for a candidate: who, when, with whom; then the letters about it, and the way to
     the next candidate who waits. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { saying } from '../api/client.ts';
  import type { Appointment, Position } from '../api/hiring.ts';
  import Field from '../parts/Field.svelte';
  import { Form, needed } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Notice from '../parts/Notice.svelte';
  import { type Panel, scheduleApi } from '../schedule/api.ts';
  import { markHeld } from '../schedule/held.ts';
  import PanelFields from '../schedule/PanelFields.svelte';
  import { session } from '../session.svelte.ts';
  import { heldText } from '../strings/held.ts';
  import { positions as s } from '../strings/positions.ts';
  import { t } from '../strings.ts';
  import { areSent, leadOf, newDraft, readDraft } from './appointment.ts';
  import AppointmentFields from './AppointmentFields.svelte';
  import Letters from './Letters.svelte';
  import type { Colleague } from './position.ts';
  import { byName, freeRound, roundToSchedule } from './standing.ts';
  import { allZones } from './zone.ts';

  interface Props {
    position: Position;
    colleagues: readonly Colleague[];
    // Who it begins with; another candidate can be chosen in the form.
    person: string;
    // Reads the position again; its own trouble it shows itself.
    onmade: () => Promise<void>;
    onclose: () => void;
  }
  let { position, colleagues, person, onmade, onclose }: Props = $props();
  const zones = allZones();
  const form = new Form();

  let candidate = $state('');
  let round = $state('');
  let panel = $state<Panel>({ interviewers: [], lead: session.me?.id ?? '' });
  let draft = $state(newDraft(0));
  let made = $state.raw<{ name: string; appointment: Appointment } | null>(null);
  // For an interview in the past: why it could not be marked as held, if it could not.
  let logged = $state.raw<{ problem: string } | null>(null);
  let said = $state<HTMLElement>();

  let ordered = $derived([...position.people].sort(byName));
  let waiting = $derived(ordered.filter((one) => roundToSchedule(one, position.rounds)));
  let others = $derived(ordered.filter((one) => !waiting.includes(one)));
  let read = $derived(readDraft(draft, zones, Date.now()));
  let labels = $derived(
    read.isLogged
      ? { idle: heldText.log, busy: heldText.logging }
      : { idle: s.appointment.schedule, busy: s.appointment.scheduling },
  );

  untrack(() => takeCandidate(person));

  function takeCandidate(id: string): void {
    candidate = id;
    const chosen = position.people.find((one) => one.person_id === id);
    const free = chosen && freeRound(chosen, position.rounds);
    takeRound((free ?? position.rounds.at(-1))?.id ?? '');
  }
  // A round brings its people and its length along.
  function takeRound(id: string): void {
    round = id;
    const chosen = position.rounds.find((one) => one.id === id);
    const available = (id: string): boolean => colleagues.some((one) => one.id === id && one.role);
    panel.interviewers = (chosen?.interviewers ?? []).filter(available);
    draft.minutes = String(chosen?.minutes ?? '');
  }

  async function send(): Promise<void> {
    if (!read.body) return;
    const { isLogged } = read;
    const appointment = await scheduleApi.create(position.id, {
      ...read.body,
      candidate,
      round,
      interviewers: [...panel.interviewers],
      lead: leadOf(panel),
    });
    const name = position.people.find((one) => one.person_id === candidate)?.display_name ?? '';
    logged = isLogged ? await log(appointment.interview_id) : null;
    made = { name, appointment };
    await onmade();
    await tick();
    said?.focus();
  }
  function log(interview: string): Promise<{ problem: string }> {
    return markHeld(interview).then(
      () => ({ problem: '' }),
      (error: unknown) => ({ problem: saying(error) }),
    );
  }
  async function logAgain(interview: string): Promise<void> {
    logged = await log(interview);
    await onmade();
    said?.focus();
  }
  // Day, zone and link stay: whoever plans one interview often plans the next one beside it.
  function next(id: string): void {
    made = null;
    draft.time = '';
    takeCandidate(id);
  }
</script>

{#if made}
  {@const after = waiting.find((one) => one.person_id !== candidate)}
  {@const primary = logged !== null || areSent(made.appointment)}
  {@const { interview_id, people } = made.appointment}
  {#if logged?.problem}
    <Notice kind="bad" text={heldText.notMarked(made.name, logged.problem)}>
      <button class="button" type="button" onclick={() => logAgain(interview_id)}>{t.retry}</button>
    </Notice>
  {:else}
    <p class="said" tabindex="-1" bind:this={said}>
      <strong>{logged ? heldText.logged(made.name) : s.letters.made(made.name)}</strong>
    </p>
  {/if}
  {#if !logged}
    <Letters appointment={made.appointment} fresh />
  {:else if people.some((one) => one.person_id === session.me?.id)}
    <p><a href="/scorecards/{interview_id}">{heldText.rate}</a></p>
  {/if}
  <div class="row end">
    {#if after}
      <button class="button" type="button" onclick={onclose}>{s.letters.done}</button>
      <button class="button" class:primary type="button" onclick={() => next(after.person_id)}
        >{s.letters.next(after.display_name)}</button
      >
    {:else}
      <button class="button" class:primary type="button" onclick={onclose}>{s.letters.done}</button>
    {/if}
  </div>
{:else}
  <form
    class="stack"
    novalidate
    onsubmit={(event) =>
      form.submit(
        event,
        {
          candidate: needed(candidate),
          round: needed(round),
          ...read.checks,
          interviewers: panel.interviewers.length > 0 ? undefined : s.appointment.needInterviewer,
        },
        send,
      )}
  >
    <FormTrouble {form} />
    <Field name="candidate" label={s.appointment.candidate} error={form.errors['candidate']}>
      {#snippet children(wiring)}
        <select {...wiring} class="input" bind:value={() => candidate, takeCandidate}>
          {#if waiting.length > 0}
            <optgroup label={s.appointment.waiting}>
              {#each waiting as one (one.person_id)}
                <option value={one.person_id}>{one.display_name}</option>
              {/each}
            </optgroup>
          {/if}
          {#if others.length > 0}
            <optgroup label={s.appointment.others}>
              {#each others as one (one.person_id)}
                <option value={one.person_id}>{one.display_name}</option>
              {/each}
            </optgroup>
          {/if}
        </select>
      {/snippet}
    </Field>
    {#if position.rounds.length > 1}
      <Field name="round" label={s.appointment.round} error={form.errors['round']}>
        {#snippet children(wiring)}
          <select {...wiring} class="input" bind:value={() => round, takeRound}>
            {#each position.rounds as one (one.id)}<option value={one.id}>{one.title}</option
              >{/each}
          </select>
        {/snippet}
      </Field>
    {/if}
    <AppointmentFields bind:draft {read} {zones} {form} />
    <PanelFields bind:panel {colleagues} others={[candidate]} {read} {form} />
    {#if read.isLogged}<Notice text={heldText.logAbout} />{/if}
    <div class="row end">
      <button class="button" type="button" onclick={onclose}>{t.cancel}</button>
      <button class="button primary" type="submit" aria-disabled={form.busy}
        >{form.busy ? labels.busy : labels.idle}</button
      >
    </div>
  </form>
{/if}

<style>
  .end {
    justify-content: flex-end;
  }
  .said:focus {
    outline: none;
  }
</style>
