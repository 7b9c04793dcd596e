<!-- For interviewers: a dialog that imports the transcript or recording of an interview held
     elsewhere, with a step that maps its speakers to members. `begin` opens it. While it is closed,
     a notice shows a recording that is not imported yet. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { ApiError, saying, sayingFailed } from '../../api/client.ts';
  import { http } from '../../lib/api/http.ts';
  import type { Schemas } from '../../lib/api/schemas.ts';
  import { explain } from '../../lib/errors.ts';
  import type { Interview } from '../../api/types.ts';
  import Field from '../../parts/Field.svelte';
  import { type Checks, Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { markHeld } from '../../shared/schedule/held.ts';
  import InterviewLanguage from '../../realtime/speech/InterviewLanguage.svelte';
  import { staffText, t, transcripts as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import DiscardButton from '../../ui/DiscardButton.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import DropZone from '../../ui/DropZone.svelte';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { choicesFor, forgetChoices, readChoices, writeChoices } from './choices.ts';
  import NotImported from './NotImported.svelte';
  import { isRecording, RecordingImport } from './recording.svelte.ts';
  import RecordingLines from './RecordingLines.svelte';
  import { suggest } from './speakers.ts';
  import { lookUp } from '../../lib/names.ts';
  import { excerpt } from './excerpt.ts';

  interface Props {
    interview: Pick<Interview, 'id' | 'members' | 'state'>;
    onimported?: () => void;
  }
  let { interview, onimported }: Props = $props();

  const LEAVE_OUT = 'none';
  const UNNAMED = 'unnamed';
  const ACCEPT =
    '.vtt,.srt,.docx,.txt,.mp3,.m4a,.mp4,.flac,.wav,.opus,.ogg,.webm,.mkv,.mka,audio/*,video/*';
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
  // Set unless the file is a recording.
  let contents = $state.raw<Schemas['TranscriptPreviewResponse']>();
  // Whether a recording was begun and has failed or was lost.
  let mustRepeat = $state(false);
  let element = $state<HTMLElement>();
  // The lines' speakers as the server found them, to detect corrections.
  let detected = $state.raw<number[]>([]);
  // The number of voices that the lines are sorted by.
  let voices = 0;
  // The number of voices that was chosen and awaits confirmation.
  let regrouping = $state<number | null>(null);

  let path = $derived({ id: interview.id });
  let people = $derived(interview.members.filter(({ part }) => part !== 'observer'));
  // Otherwise an interview that was never started here would be cancelled as abandoned.
  let mayFinish = $derived(interview.state === 'scheduled' || interview.state === 'lobby');

  const recording = new RecordingImport(() => path);
  let status = $derived(recording.status);
  let work = $derived.by(() => {
    if (status?.delayed) return s.recordingDelayed;
    return status?.state === 'uploading' || status?.state === 'transcribing' ? s[status.state] : '';
  });
  let nameOf = $derived(new Map(people.map((one) => [one.person_id, one.display_name])));
  let hasChoices = $derived(
    lines.some(({ speaker }, n) => speaker !== detected[n]) ||
      speakers.some(({ person }) => person && person !== UNNAMED),
  );
  let gaps = $derived((status?.untranscribed ?? []).flatMap((n) => lines[n] ?? []));
  let account = $derived.by(() => {
    if (!contents) return '';
    const { words, skipped } = contents;
    const count = (wanted: (person: string) => boolean): number =>
      speakers.reduce((sum, one) => sum + (wanted(one.person) ? (words[one.label] ?? 0) : 0), 0);
    const all = count(() => true) + skipped.reduce((sum, part) => sum + part.words, 0);
    const undecided = count((person) => person === '');
    const leftOut = count((person) => person === LEAVE_OUT);
    const imported = count((person) => nameOf.has(person));
    const rest = [
      undecided > 0 && s.undecided({ count: undecided }),
      leftOut > 0 && s.leftOut({ count: leftOut }),
    ];
    const total =
      imported === all ? s.toImport({ count: all }) : s.toImportSome({ count: imported, all });
    return [total, ...rest].filter(Boolean).join(' ');
  });

  onMount(() => {
    void resume();
    return () => recording.stop();
  });
  $effect(() => {
    if (lines.length === 0) return;
    writeChoices(interview.id, { voices, lines, people: speakers.map(({ person }) => person) });
  });

  export function begin(): void {
    // A recording is still there when the dialog is opened again.
    if (!status) [file, speakers, lines, reading] = [undefined, [], [], false];
    if (!mustRepeat) fileError = '';
    [form.errors, form.problem, regrouping, open] = [{}, null, null, true];
  }
  function explained(error: unknown, ofRecording: boolean): string | undefined {
    if (!(error instanceof ApiError)) return undefined;
    return (
      (ofRecording ? lookUp(s.recordingRefused, error.code) : undefined) ??
      lookUp(s.refused, error.code)
    );
  }
  async function choose(chosen: File | undefined): Promise<void> {
    [file, speakers, lines, fileError, reading] = [chosen, [], [], '', chosen !== undefined];
    [form.errors, form.problem, contents, mustRepeat] = [{}, null, undefined, false];
    // The control that had the focus is replaced.
    void tick().then(() => element?.focus());
    const hadRecording = status !== undefined;
    recording.stop();
    try {
      if (hadRecording) await recording.discard();
    } catch (error) {
      [file, reading, form.problem] = [
        undefined,
        false,
        { text: sayingFailed(error, (cause) => s.notDiscarded({ cause })) },
      ];
      return resume();
    }
    if (chosen)
      await (isRecording(chosen) ? transcribe(recording.upload(chosen)) : preview(chosen));
    if (file === chosen) reading = false;
  }
  async function preview(chosen: File): Promise<void> {
    const body = new FormData();
    body.set('file', chosen);
    try {
      const found = await http.post('/interviews/{id}/transcript/preview', { path, body });
      if (file !== chosen) return;
      contents = found;
      speakers = found.speakers.map((one) => ({
        ...one,
        person: one.label === found.unknown_speaker ? '' : suggest(one.label, people),
      }));
    } catch (error) {
      if (file === chosen) fileError = explained(error, false) ?? saying(error);
    }
  }
  function resume(): Promise<void> {
    return transcribe(recording.resume(readChoices(interview.id)?.voices));
  }
  function restoreChoices(done: Schemas['RecordingResponse']): void {
    voices = done.speakers;
    const stored = choicesFor(interview.id, done);
    for (const [n, line] of lines.entries())
      line.speaker = stored?.lines[n]?.speaker ?? line.speaker;
    const unchosen = done.shared_track ? UNNAMED : '';
    for (const [n, speaker] of speakers.entries()) speaker.person = stored?.people[n] ?? unchosen;
  }
  async function transcribe(step: ReturnType<RecordingImport['resume']>): Promise<void> {
    const chosen = file;
    try {
      const done = await step;
      if (!done) return;
      fileError = done.detail ? await failure(done) : '';
      // No await from here on: the effect would overwrite the choices before they are restored.
      lines = done.lines;
      detected = lines.map(({ speaker }) => speaker);
      const count = lines.reduce((most, { speaker }) => Math.max(most, speaker + 1), 0);
      speakers = Array.from({ length: count }, (_, n) => {
        const own = lines.filter(({ speaker }) => speaker === n).map(({ text }) => text);
        const sample = own.reduce((a, b) => (b.length > a.length ? b : a), '');
        return { label: s.speaker({ n: n + 1 }), lines: own.length, sample, person: '' };
      });
      restoreChoices(done);
      mustRepeat = done.state === 'failed';
      if (done.state === 'ready') recording.watch().catch(fail);
    } catch (error) {
      if (file === chosen) fail(error);
    }
  }
  function fail(error: unknown): void {
    // Another tab may have imported the lines that waited for review.
    if (lines.length > 0) onimported?.();
    // A file that is refused before its upload leaves nothing unfinished.
    mustRepeat = status !== undefined || file === undefined;
    recording.stop();
    [speakers, lines, fileError] = [[], [], explained(error, true) ?? saying(error)];
  }
  async function failure(done: Schemas['RecordingResponse']): Promise<string> {
    const { interrupted, code, reason } = done;
    if (interrupted) return s.recordingLost;
    const problem = { status: 0, code: code ?? 'fault', detail: '', ...reason };
    const error = new ApiError(problem, await explain(problem));
    return (reason ? undefined : explained(error, true)) ?? error.message;
  }
  async function discard(): Promise<void> {
    form.problem = null;
    try {
      await recording.discard();
    } catch (error) {
      const text = sayingFailed(error, (cause) => s.notDiscarded({ cause }));
      if (open) form.problem = { text };
      else toast.fail(text);
      return;
    }
    [file, speakers, lines, reading, open, mustRepeat] = [undefined, [], [], false, false, false];
    forgetChoices(interview.id);
    toast.show(s.discarded);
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
    if (speakers.every(({ person }) => person === LEAVE_OUT)) return { speaker0: s.nothingLeft };
    return Object.fromEntries(
      speakers.map(({ person }, n) => [`speaker${n}`, person ? undefined : s.personNeeded]),
    );
  }
  function attributionOf(person: string | null, line: number): Schemas['SpeakerAttribution'] {
    if (person === UNNAMED) return 'unknown';
    return lines[line]?.speaker === detected[line] ? 'guessed' : 'named';
  }
  // Returns the number of lines.
  async function store(): Promise<number> {
    const chosen = speakers.map(({ person }) => (person === LEAVE_OUT ? null : person));
    if (lines.length > 0) {
      const ofLines = lines.map(({ speaker }) => chosen[speaker] ?? null);
      const body = {
        people: ofLines.map((person) => (person === UNNAMED ? null : person)),
        attributions: status?.shared_track ? ofLines.map(attributionOf) : [],
      };
      await http.post('/interviews/{id}/recording/import', { path, body });
      recording.stop();
      lines = [];
      forgetChoices(interview.id);
      return ofLines.filter(Boolean).length;
    }
    const body = new FormData();
    const pairs = speakers.map(({ label }, n) => [label, chosen[n]]);
    body.set('speakers', JSON.stringify(Object.fromEntries(pairs)));
    if (file) body.set('file', file);
    return (await http.post('/interviews/{id}/transcript', { path, body })).lines;
  }
  async function send(): Promise<void> {
    const count = await store().catch((error: unknown) => {
      if (status && error instanceof ApiError && error.status === 404) return fail(error);
      const text = explained(error, lines.length > 0);
      throw text ? new Error(text) : error;
    });
    if (count === undefined) return;
    let text = s.done({ count });
    if (mayFinish && finish) {
      await markHeld(interview.id).catch((error: unknown) => {
        text += ` ${sayingFailed(error, () => s.notFinished)}`;
      });
    }
    [open, mustRepeat] = [false, false];
    toast.show(text);
    onimported?.();
  }
</script>

{#if !open && (status || mustRepeat)}
  <div class="no-print">
    <Notice kind={mustRepeat ? 'warn' : 'info'}>
      <div class="line">
        <p>{mustRepeat ? fileError : `${work || s.waiting} ${s.keepFile}`}</p>
        <div class="row">
          <Button onclick={begin}>{mustRepeat ? s.again : s.review}</Button>
          {#if mustRepeat}<Button variant="quiet" onclick={discard}>{s.dismiss}</Button>{/if}
        </div>
      </div>
    </Notice>
  </div>
{/if}

<Modal bind:open title={s.open}>
  <form
    bind:this={element}
    id="transcript-{uid}"
    class="stack"
    tabindex="-1"
    novalidate
    onsubmit={(event) => form.submit(event, checks(), send)}
  >
    {#if speakers.length === 0 && !work && !reading}
      {#if fileError}<Notice kind={mustRepeat && !status ? 'warn' : 'bad'} text={fileError} />
      {:else}<p>{s.about}</p>{/if}
      <DropZone label={s.file} about={s.fileAbout} accept={ACCEPT} onfile={choose} />
      {#if open}<InterviewLanguage interview={interview.id} />{/if}
    {:else}
      <div class="line">
        <p role="status">
          {#if file}<strong><bdi>{file.name}</bdi></strong>{/if}
          {#if speakers.length > 0}<span class="soft">
              {s.found({ count: speakers.length })}
            </span>{/if}
        </p>
        {#if contents}<Button onclick={() => choose(undefined)}>{s.change}</Button>{/if}
      </div>
    {/if}
    {#if status && work}
      <ProgressBar label={work} share={status.progress} />
      <p class="small soft">{s.keepFile}</p>
    {:else if reading}
      <ProgressBar label={s.reading} />
    {:else if status && lines.length > 0}
      {#if status.shared_track}<Notice kind="warn" text={s.sharedTrack} />{/if}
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
            <button class="button" type="button" onclick={regroup}>
              {s.regroup({ count: regrouping })}
            </button>
            <button class="button" type="button" onclick={closeWarning}>{s.keepVoices}</button>
          </div>
        </Notice>
      {/if}
    {/if}
    {#each speakers as speaker, n (speaker.label)}
      {const sample = $derived(s.sample({ count: speaker.lines, text: excerpt(speaker.sample) }))}
      <Field
        name="speaker{n}"
        label={speaker.label}
        about={speaker.label === contents?.unknown_speaker ? `${s.unknownAbout} ${sample}` : sample}
        error={form.errors[`speaker${n}`]}
      >
        {#snippet children(wiring)}
          <select {...wiring} class="input" bind:value={speaker.person}>
            <option value="" disabled>{s.choose}</option>
            {#each people as { person_id, display_name, part } (person_id)}
              <option value={person_id}>{display_name} ({staffText.panel.parts[part]})</option>
            {/each}
            {#if status?.shared_track}<option value={UNNAMED}>{s.unnamed}</option>{/if}
            <option value={LEAVE_OUT}>{s.leaveOut}</option>
          </select>
        {/snippet}
      </Field>
    {/each}
    {#if speakers.length > 0}
      {#if mayFinish}<Checkbox label={s.finish} bind:checked={finish} />{/if}
      {#if account}<p role="status">{account}</p>{/if}
      <div>
        <NotImported skipped={contents?.skipped ?? []} {gaps} />
        {#if lines.length > 0}
          <RecordingLines
            bind:lines
            names={speakers.map(({ label, person }) => nameOf.get(person) ?? label)}
          />
        {/if}
      </div>
    {/if}
  </form>
  <!-- Beside the buttons, because the form may be longer than the window. -->
  {#if form.problem}<FormTrouble {form} />{/if}
  {#snippet acts()}
    {#if status}<DiscardButton label={s.discard} ondiscard={discard} />
    {:else}<Button onclick={() => (open = false)}>{t.cancel}</Button>{/if}
    {#if speakers.length > 0}
      <Button variant="primary" submit form="transcript-{uid}" busy={form.busy}>
        {form.busy ? s.importing : s.submit}
      </Button>
    {/if}
  {/snippet}
</Modal>

<style>
  form {
    outline: none;
    overflow-wrap: anywhere;
  }
  .line {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s4);
    width: 100%;
  }
  .line p {
    display: grid;
    flex: 1 1 9rem;
    max-width: none;
  }
</style>
