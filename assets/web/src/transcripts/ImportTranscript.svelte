<!-- For interviewers: a dialog that imports the transcript or recording of an interview held
     elsewhere, with a step that maps its speakers to members. `begin` opens it. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { ApiError, post, saying } from '../api/client.ts';
  import type { Schemas } from '../api/schemas.ts';
  import type { Interview } from '../api/types.ts';
  import Field from '../parts/Field.svelte';
  import { type Checks, Form } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Modal from '../parts/Modal.svelte';
  import Notice from '../parts/Notice.svelte';
  import { markHeld } from '../schedule/held.ts';
  import { transcripts as s } from '../strings/transcripts.ts';
  import { t } from '../strings.ts';
  import { isRecording, RecordingImport } from './recording.svelte.ts';
  import RecordingLines from './RecordingLines.svelte';
  import { suggest } from './speakers.ts';

  interface Props {
    interview: Pick<Interview, 'id' | 'members' | 'state'>;
    onimported?: () => void;
  }
  let { interview, onimported }: Props = $props();

  const LEAVE_OUT = 'none';
  const uid = $props.id();
  const form = new Form();
  let open = $state(false);
  let file = $state.raw<File>();
  let speakers = $state<(Schemas['TranscriptSpeaker'] & { person: string })[]>([]);
  // Empty unless the file is a recording.
  let lines = $state<Schemas['RecordingLine'][]>([]);
  let reading = $state(false);
  let fileError = $state('');
  let finish = $state(true);
  let result = $state('');
  // The lines' speakers as the server found them, to detect corrections.
  let detected = $state.raw<number[]>([]);
  // The number of voices that was chosen and awaits confirmation.
  let regrouping = $state<number | null>(null);

  let path = $derived(`/interviews/${encodeURIComponent(interview.id)}`);
  let people = $derived(interview.members.filter(({ part }) => part !== 'observer'));
  // Otherwise an interview that was never started here would be cancelled as abandoned.
  let mayFinish = $derived(interview.state === 'scheduled' || interview.state === 'lobby');

  const recording = new RecordingImport(() => `${path}/recording`);
  let status = $derived(recording.status);
  let work = $derived(
    status?.state === 'uploading' || status?.state === 'transcribing' ? s[status.state] : '',
  );
  let nameOf = $derived(new Map(people.map((one) => [one.person_id, one.display_name])));
  let hasChoices = $derived(
    lines.some(({ speaker }, n) => speaker !== detected[n]) ||
      speakers.some(({ person }) => person),
  );

  onMount(() => {
    void transcribe(recording.resume());
    return () => recording.stop();
  });

  export function begin(): void {
    // A recording is still there when the dialog is opened again.
    if (!status) [file, speakers, lines, fileError] = [undefined, [], [], ''];
    [form.errors, form.problem, result, regrouping, open] = [{}, null, '', null, true];
  }
  function explained(error: unknown, ofRecording: boolean): string | undefined {
    if (!(error instanceof ApiError)) return undefined;
    return (ofRecording ? s.recordingRefused[error.code] : undefined) ?? s.refused[error.code];
  }
  async function choose(chosen: File | undefined): Promise<void> {
    [file, speakers, lines, fileError, reading] = [chosen, [], [], '', chosen !== undefined];
    form.errors = {};
    const hadRecording = status !== undefined;
    recording.stop();
    try {
      if (hadRecording) await recording.discard();
    } catch (error) {
      [file, reading, form.problem] = [undefined, false, { text: s.notDiscarded(saying(error)) }];
      return transcribe(recording.resume());
    }
    if (chosen) await (isRecording(chosen) ? transcribe(recording.upload(chosen)) : preview(chosen));
    if (file === chosen) reading = false;
  }
  async function preview(chosen: File): Promise<void> {
    const body = new FormData();
    body.set('file', chosen);
    try {
      const found = await post<Schemas['TranscriptPreviewResponse']>(
        `${path}/transcript/preview`,
        body,
      );
      if (file !== chosen) return;
      speakers = found.speakers.map((one) => ({ ...one, person: suggest(one.label, people) }));
    } catch (error) {
      if (file === chosen) fileError = explained(error, false) ?? saying(error);
    }
  }
  async function transcribe(step: ReturnType<RecordingImport['resume']>): Promise<void> {
    const chosen = file;
    try {
      const done = await step;
      if (!done) return;
      [lines, fileError] = [done.lines, done.detail ? sentence(done.detail) : ''];
      detected = lines.map(({ speaker }) => speaker);
      const count = lines.reduce((most, { speaker }) => Math.max(most, speaker + 1), 0);
      speakers = Array.from({ length: count }, (_, n) => {
        const own = lines.filter(({ speaker }) => speaker === n).map(({ text }) => text);
        const sample = own.reduce((a, b) => (b.length > a.length ? b : a), '');
        return { label: s.speaker(n), lines: own.length, sample, person: '' };
      });
    } catch (error) {
      if (file !== chosen) return;
      recording.stop();
      [speakers, lines, fileError] = [[], [], explained(error, true) ?? saying(error)];
    }
  }
  function sentence(detail: string): string {
    return `${detail.charAt(0).toUpperCase()}${detail.slice(1).replaceAll('`', '')}.`;
  }
  async function discard(): Promise<void> {
    form.problem = null;
    try {
      await recording.discard();
    } catch (error) {
      form.problem = { text: s.notDiscarded(saying(error)) };
      return;
    }
    [file, speakers, lines, reading, open, result] = [undefined, [], [], false, false, s.discarded];
  }
  function chooseVoices(count: number): void {
    regrouping = count === status?.speakers ? null : count;
    if (!hasChoices) void regroup();
  }
  // After a failure, the lines and corrections are as they were.
  async function regroup(): Promise<void> {
    if (regrouping === null) return;
    form.problem = null;
    try {
      const done = await recording.regroup(regrouping);
      await transcribe(Promise.resolve(done));
    } catch (error) {
      form.problem = { text: explained(error, true) ?? saying(error) };
    }
    closeWarning();
  }
  function closeWarning(): void {
    regrouping = null;
    document.querySelector<HTMLElement>(`#transcript-${uid} [name="voices"]`)?.focus();
  }
  function checks(): Checks {
    if (speakers.length === 0) {
      return { file: fileError || work || (reading ? s.reading : s.fileNeeded) };
    }
    if (speakers.every(({ person }) => person === LEAVE_OUT)) return { speaker0: s.nothingLeft };
    return Object.fromEntries(
      speakers.map(({ person }, n) => [`speaker${n}`, person ? undefined : s.personNeeded]),
    );
  }
  // Returns the number of lines.
  async function store(): Promise<number> {
    const chosen = speakers.map(({ person }) => (person === LEAVE_OUT ? null : person));
    if (lines.length > 0) {
      const body = { people: lines.map(({ speaker }) => chosen[speaker] ?? null) };
      await post(`${path}/recording/import`, body);
      recording.stop();
      return body.people.filter(Boolean).length;
    }
    const body = new FormData();
    const pairs = speakers.map(({ label }, n) => [label, chosen[n]]);
    body.set('speakers', JSON.stringify(Object.fromEntries(pairs)));
    if (file) body.set('file', file);
    return (await post<Schemas['TranscriptImportResponse']>(`${path}/transcript`, body)).lines;
  }
  async function send(): Promise<void> {
    const count = await store().catch((error: unknown) => {
      const text = explained(error, lines.length > 0);
      throw text ? new Error(text) : error;
    });
    let text = s.done(count);
    if (mayFinish && finish) {
      await markHeld(interview.id).catch(() => (text += ` ${s.notFinished}`));
    }
    [open, result] = [false, text];
    onimported?.();
  }
</script>

<span class="small" role="status">
  {#if !open}{result || work || (lines.length > 0 ? s.waiting : status?.detail && fileError)}{/if}
</span>
{#if status}<button class="button" type="button" onclick={begin}>{s.review}</button>{/if}

<Modal bind:open title={s.open}>
  <p>{s.about}</p>
  <form
    id="transcript-{uid}"
    class="stack"
    novalidate
    onsubmit={(event) => form.submit(event, checks(), send)}
  >
    <!-- After a reload, the file that is waiting cannot be shown in the field. -->
    {#if file || lines.length === 0}
      <Field
        name="file"
        label={s.file}
        about={s.fileAbout}
        error={fileError || (speakers.length === 0 ? form.errors['file'] : undefined)}
      >
        {#snippet children(wiring)}
          <input
            {...wiring}
            class="input"
            type="file"
            accept=".vtt,.srt,.docx,.txt,.m4a,.mkv,audio/*,video/*"
            aria-busy={reading}
            onchange={(event) => choose(event.currentTarget.files?.[0])}
          />
        {/snippet}
      </Field>
    {/if}
    <p role="status">
      {#if work}{work}
      {:else if reading}{s.reading}
      {:else if speakers.length > 0}{s.found(speakers.length)}
      {:else if fileError}{s.unread}{/if}
    </p>
    {#if status && work}
      <div class="progress">
        <progress value={status.progress} aria-label={work}></progress>
        <span aria-hidden="true">{s.percent(status.progress)}</span>
      </div>
    {:else if status && lines.length > 0}
      <Field name="voices" label={s.speakerCount} about={s.speakerCountAbout}>
        {#snippet children(wiring)}
          <select
            {...wiring}
            class="input"
            bind:value={() => regrouping ?? status.speakers, chooseVoices}
          >
            {#each { length: status.speakers_max }, n}<option value={n + 1}>{n + 1}</option>{/each}
          </select>
        {/snippet}
      </Field>
      {#if regrouping !== null && hasChoices}
        <Notice kind="warn" text={s.regroupWarning}>
          <div class="row">
            <button class="button" type="button" onclick={regroup}>{s.regroup(regrouping)}</button>
            <button class="button" type="button" onclick={closeWarning}>{s.keepVoices}</button>
          </div>
        </Notice>
      {/if}
    {/if}
    {#each speakers as speaker, n (speaker.label)}
      <Field
        name="speaker{n}"
        label={speaker.label}
        about={s.sample(speaker.lines, speaker.sample)}
        error={form.errors[`speaker${n}`]}
      >
        {#snippet children(wiring)}
          <select {...wiring} class="input" bind:value={speaker.person}>
            <option value="" disabled>{s.choose}</option>
            {#each people as { person_id, display_name, part } (person_id)}
              <option value={person_id}>{display_name} ({part})</option>
            {/each}
            <option value={LEAVE_OUT}>{s.leaveOut}</option>
          </select>
        {/snippet}
      </Field>
    {/each}
    {#if lines.length > 0}
      <RecordingLines
        bind:lines
        names={speakers.map(({ label, person }) => nameOf.get(person) ?? label)}
      />
    {/if}
    {#if mayFinish && speakers.length > 0}
      <label class="finish"><input type="checkbox" bind:checked={finish} /> {s.finish}</label>
    {/if}
  </form>
  <!-- Beside the buttons, because the form may be longer than the window. -->
  <FormTrouble {form} />
  {#snippet acts()}
    {#if status}
      <button class="button" type="button" onclick={discard}>{s.discard}</button>
    {:else}
      <button class="button" type="button" onclick={() => (open = false)}>{t.cancel}</button>
    {/if}
    <button class="button primary" type="submit" form="transcript-{uid}" aria-disabled={form.busy}
      >{form.busy ? s.importing : s.submit}</button
    >
  {/snippet}
</Modal>

<style>
  form {
    overflow-wrap: anywhere;
  }
  progress {
    flex: 1;
    accent-color: var(--accent);
  }
  .progress,
  .finish {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: 2.75rem;
  }
</style>
