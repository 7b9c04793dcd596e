<!-- One position: its next step, its pipeline, its rounds, its description and its settings. -->
<script lang="ts">
  import { onDestroy, tick, untrack } from 'svelte';
  import { ApiError, saying } from '../api/client.ts';
  import { hiring, type Position } from '../api/hiring.ts';
  import { pipeline, type PipelineRow, type Status, type Waiting } from '../api/pipeline.ts';
  import { date } from '../formats.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Modal from '../parts/Modal.svelte';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Access from '../positions/Access.svelte';
  import type { PipelineActions } from '../positions/actions.ts';
  import AddCandidates from '../positions/AddCandidates.svelte';
  import ChangeAppointment from '../positions/ChangeAppointment.svelte';
  import Description from '../positions/Description.svelte';
  import { onInvited } from '../positions/invite.ts';
  import MissingCards from '../positions/MissingCards.svelte';
  import NextStep from '../positions/NextStep.svelte';
  import Pipeline from '../positions/Pipeline.svelte';
  import { PipelineTable } from '../positions/pipeline.svelte.ts';
  import { type Colleague, colleaguesOf } from '../positions/position.ts';
  import Rounds from '../positions/Rounds.svelte';
  import Schedule from '../positions/Schedule.svelte';
  import Settings from '../positions/Settings.svelte';
  import type { Meeting } from '../positions/standing.ts';
  import StatusForm from '../positions/StatusForm.svelte';
  import DecisionEmail from '../schedule/DecisionEmail.svelte';
  import MarkHeld from '../schedule/MarkHeld.svelte';
  import { scheduleText } from '../schedule/strings.ts';
  import { pipelineText as p } from '../strings/pipeline.ts';
  import { accessText } from '../strings/positionAccess.ts';
  import { positions as s } from '../strings/positions.ts';
  import { t } from '../strings.ts';

  let { id }: { id: string } = $props();
  const SECTIONS = {
    rounds: s.rounds.title,
    description: p.description.title,
    access: accessText.title,
    settings: s.settings.title,
  };
  const table = new PipelineTable(untrack(() => id));
  onDestroy(() => table.close());

  let position = $state.raw<Position | null>(null);
  let interviewers = $state.raw<Colleague[]>([]);
  let trouble = $state('');
  let missing = $state(false);
  let colleagues = $derived(position ? colleaguesOf(position, interviewers) : []);
  onInvited((colleague) => (interviewers = [...interviewers, colleague]));

  // What is open over the page; one thing at a time.
  let adding = $state(false);
  let waiting = $state(false);
  let closing = $state(false);
  let editingRounds = $state(false);
  let scheduling = $state.raw<{ first: string; people: PipelineRow[] } | null>(null);
  let changing = $state.raw<{ person: PipelineRow; interview: Meeting } | null>(null);
  let held = $state.raw<Meeting | null>(null);
  let marking = $state.raw<{ rows: readonly PipelineRow[]; status: Status } | null>(null);
  let removing = $state.raw<PipelineRow | null>(null);
  let emailing = $state.raw<string[] | null>(null);
  // The last change of status, which stays on the page.
  let marked = $state.raw<{ rows: readonly PipelineRow[]; status: Status | null } | null>(null);
  let uncancelled = $state.raw<Waiting[]>([]);

  const idsOf = (rows: readonly PipelineRow[]): string[] => rows.map((row) => row.person_id);
  const namesOf = (rows: readonly PipelineRow[]): string[] => rows.map((row) => row.display_name);
  const emailTitle = (n: number): string => scheduleText.email[n > 1 ? 'openAll' : 'open'];

  const actions: PipelineActions = {
    schedule,
    reschedule: (person, interview) => (changing = { person, interview }),
    markHeld: (interview) => (held = interview),
    setStatus: (rows, status) => (marking = { rows, status }),
    reinstate: (rows) =>
      attempt(async () => {
        await pipeline.setStatus(id, idsOf(rows), null);
        await statusSaved(null, rows);
      }),
    email: (rows) => (emailing = idsOf(rows)),
    remove: (row) => (removing = row),
  };

  // Never throws: what was done before it stays done.
  async function attempt(act: () => Promise<void>): Promise<void> {
    trouble = '';
    try {
      await act();
    } catch (error) {
      missing = !position && error instanceof ApiError && error.status === 404;
      trouble = missing ? s.missing : saying(error);
    }
  }
  const read = (): Promise<void> =>
    attempt(async () => {
      [position] = await Promise.all([pipeline.position(id), table.load()]);
    });
  const readAll = (): Promise<void> =>
    attempt(async () => {
      const calls = [pipeline.position(id), hiring.interviewers(), table.load()] as const;
      const [found, all] = await Promise.all(calls);
      interviewers = all.items;
      position = found;
    });
  void readAll();

  // After a single candidate, the dialog offers the others on this page who wait for an interview.
  function schedule(rows: readonly PipelineRow[]): void {
    const first = rows[0]?.person_id ?? '';
    const waits = (row: PipelineRow): boolean =>
      row.stage === 'to_schedule' && row.person_id !== first;
    const others = rows.length === 1 ? (table.page?.items.filter(waits) ?? []) : [];
    scheduling = { first, people: [...rows, ...others] };
  }
  async function scheduled(): Promise<void> {
    marked = null;
    await attempt(async () => {
      const asked = idsOf(scheduling?.people ?? []);
      const [people] = await Promise.all([pipeline.rows(id, asked), table.load()]);
      if (scheduling) scheduling = { ...scheduling, people };
    });
  }
  async function statusSaved(
    status: Status | null,
    rows: readonly PipelineRow[],
    waits: Waiting[] = [],
  ): Promise<void> {
    uncancelled = waits;
    marking = null;
    table.setSelected(rows, false);
    await table.load();
    marked = { rows, status };
    // The rows have moved, and the button that had the focus may be gone.
    await tick();
    document.getElementById('marked')?.focus();
  }
  async function remove(): Promise<void> {
    const person = removing;
    removing = null;
    if (!person) return;
    await attempt(async () => {
      await hiring.removeCandidate(id, person.person_id);
      announce(s.people.removed(person.display_name));
      await read();
    });
  }
  // Saving the rounds or closing the position can change every stage.
  function saved(now: Position): void {
    position = now;
    void table.load();
  }
  // The router would treat a link within the page as a new visit.
  function jump(event: Event, section: string): void {
    event.preventDefault();
    document.getElementById(section)?.scrollIntoView();
    document.getElementById(section)?.focus();
  }
</script>

<div class="stack page">
  <nav class="row small no-print" aria-label={p.sections}>
    <a class="back" href="/positions">{s.all}</a>
    {#each position ? Object.entries(SECTIONS) : [] as [section, title] (section)}
      <a href="#{section}" onclick={(event) => jump(event, section)}>{title}</a>
    {/each}
  </nav>
  <PageHead title={position?.title ?? s.one}>
    {#if position?.closed_at}
      <span class="badge">{s.closedOn(date(position.closed_at))}</span>
    {:else if position && (table.size > 0 || editingRounds)}
      <button class="button" type="button" onclick={() => (adding = true)}>{s.people.add}</button>
    {/if}
  </PageHead>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      {#if !missing}<button class="button" type="button" onclick={readAll}>{t.retry}</button>{/if}
    </Notice>
  {/if}
  {#if position}
    <!-- An open form is the next step. -->
    {#if position.state === 'open' && !editingRounds && table.page}
      <NextStep
        {position}
        page={table.page}
        onrounds={() => (editingRounds = true)}
        onadd={() => (adding = true)}
        onschedule={(row) => schedule([row])}
        onmissing={() => (waiting = true)}
        onclose={() => (closing = true)}
      />
    {/if}
    {#if marked}
      {@const names = namesOf(marked.rows)}
      <div id="marked" class="stack tight" tabindex="-1">
        <Notice
          kind="good"
          text={marked.status ? p.status.done(marked.status, names) : p.status.reinstated(names)}
        >
          {#if marked.status === 'rejected'}
            <button class="button" type="button" onclick={() => (emailing = idsOf(marked?.rows ?? []))}
              >{emailTitle(names.length)}</button
            >
          {/if}
        </Notice>
        {#each uncancelled as { person_id, interview_id, waits_for } (interview_id)}
          {@const person = marked.rows.find((row) => row.person_id === person_id)}
          {@const interview = person?.interviews.find((one) => one.interview_id === interview_id)}
          {#if person && interview}
            <Notice kind="warn" text={p.status.notCancelled(person.display_name, waits_for)}>
              <button class="button" type="button" onclick={() => (changing = { person, interview })}
                >{p.status.openInterview}</button
              >
            </Notice>
          {/if}
        {/each}
      </div>
    {/if}
    <Pipeline {position} {table} {actions} />
    <Rounds {position} {colleagues} bind:editing={editingRounds} onsaved={saved} />
    <Description {position} onsaved={(now) => (position = now)} />
    <Access {position} {colleagues} onsaved={(now) => (position = now)} />
    <Settings {position} bind:closing onsaved={saved} />
  {:else if !trouble}
    <p class="soft" role="status">{t.loading}</p>
  {/if}
</div>

<Modal bind:open={adding} title={s.adding.title}>
  <AddCandidates position={id} onadded={read} onclose={() => (adding = false)} />
</Modal>

<Modal
  bind:open={() => scheduling !== null, () => (scheduling = null)}
  title={s.appointment.title}
>
  {#if position && scheduling}
    <Schedule
      position={{ ...position, people: scheduling.people }}
      {colleagues}
      person={scheduling.first}
      onmade={scheduled}
      onclose={() => (scheduling = null)}
    />
  {/if}
</Modal>

<Modal
  bind:open={() => marking !== null, () => (marking = null)}
  title={marking ? p.status.title(namesOf(marking.rows)) : ''}
>
  {#if marking}
    <StatusForm
      position={id}
      rows={marking.rows}
      initial={marking.status}
      mayReject={position?.may_decide ?? false}
      onsaved={statusSaved}
      oncancel={() => (marking = null)}
    />
  {/if}
</Modal>

<Modal
  bind:open={() => changing !== null, () => (changing = null)}
  title={changing ? s.appointment.changeTitle(changing.person.display_name) : ''}
>
  {#if changing}
    <ChangeAppointment
      interview={changing.interview.interview_id}
      name={changing.person.display_name}
      onchanged={() => {
        uncancelled = uncancelled.filter((one) => one.person_id !== changing?.person.person_id);
        return read();
      }}
      onclose={() => (changing = null)}
    />
  {/if}
</Modal>

<Modal
  bind:open={() => emailing !== null, () => (emailing = null)}
  title={emailTitle(emailing?.length ?? 1)}
>
  {#if emailing}
    <DecisionEmail position={id} people={emailing} onclose={() => (emailing = null)} />
  {/if}
</Modal>

{#if held}
  <MarkHeld interview={held.interview_id} onheld={read} onclose={() => (held = null)} />
{/if}

<Modal bind:open={waiting} title={s.waiting.title}>
  {#if position}
    <p class="soft">{s.waiting.about}</p>
    <MissingCards {position} />
  {/if}
</Modal>

<Modal
  bind:open={() => removing !== null, () => (removing = null)}
  title={removing && position ? s.people.removeTitle(removing.display_name, position.title) : ''}
>
  {#if removing}<p>{s.people.removeAbout(removing.display_name)}</p>{/if}
  {#snippet acts()}
    <button class="button" type="button" onclick={() => (removing = null)}>{t.cancel}</button>
    <button class="button danger" type="button" onclick={remove}
      >{removing ? s.people.removeNamed(removing.display_name) : ''}</button
    >
  {/snippet}
</Modal>

<style>
  /* The heading is compact, which leaves the first screen to the table. */
  .page {
    gap: var(--s3);
    margin-block-start: calc(-1 * var(--s3));
  }
  nav {
    gap: 0 var(--s4);
  }
  nav a {
    padding-block: 0.125rem;
  }
  @media (min-width: 40rem) {
    .back {
      margin-inline-end: auto;
    }
  }
  #marked:focus {
    outline: none;
  }
</style>
