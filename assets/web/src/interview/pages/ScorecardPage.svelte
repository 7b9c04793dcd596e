<!-- The reader's scorecard of an interview, beside its transcript if it has one. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { ApiError, saying, sayingFailed } from '../../api/client.ts';
  import { http } from '../../lib/api/http.ts';
  import { hiring, type InterviewKit } from '../../api/hiring.ts';
  import { api } from '../../api/routes.ts';
  import type { Interview } from '../../api/types.ts';
  import { register } from '../../commands.svelte.ts';
  import { nameIn, readRecord } from '../debrief/record.ts';
  import { dateTime, percent } from '../../formats.ts';
  import { Notebook } from '../notebook/notebook.svelte.ts';
  import { topicsOf } from '../notebook/topics.ts';
  import { announce } from '../../parts/announce.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { Sheet } from '../../rating/card.svelte.ts';
  import Decline from '../../rating/Decline.svelte';
  import { LeftNotes } from '../../rating/notes.ts';
  import { partOf } from '../../rating/plan.ts';
  import SaveState from '../rating/SaveState.svelte';
  import Scorecard from '../rating/Scorecard.svelte';
  import ScoringLayout from '../rating/ScoringLayout.svelte';
  import SubmitCard from '../rating/SubmitCard.svelte';
  import { lengthMs, minutesOf, talkShare } from '../../shared/answers/figures.ts';
  import { shortName } from '../reader/labels.ts';
  import type ReaderView from '../reader/Reader.svelte';
  import { browserShelf } from '../../room/outbox.ts';
  import { markHeld, mayBeHeld } from '../../shared/schedule/held.ts';
  import InterviewAttendance from '../../shared/schedule/InterviewAttendance.svelte';
  import { session } from '../../session.svelte.ts';
  import { rating, readerText, scorecardText as s, t, transcripts } from '#messages';
  import ImportTranscript from '../transcripts/ImportTranscript.svelte';
  import RemoveImport from '../transcripts/RemoveImport.svelte';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { toast } from '../../ui/toast.svelte.ts';
  import { refreshToday } from '../../shared/today/today.svelte.ts';

  let { id: pageId }: { id: string } = $props();
  const id = untrack(() => pageId);
  const me = session.me?.id ?? '';
  const sheet = new Sheet(id, me);
  const notebook = new Notebook(id);
  const record = new Resource(() => readRecord(id));
  const imports = new Resource(() =>
    http.get('/interviews/{id}/transcript/imports', { path: { id } }),
  );

  let interview = $state.raw<Interview | null>(null);
  let kit = $state.raw<InterviewKit | null>(null);
  let left = $state.raw<LeftNotes | null>(null);
  let problem = $state('');
  let isMissing = $state(false);
  let showsRecord = $state(false);
  let dialog = $state<'submit' | 'remove' | null>(null);
  let declining = $state(false);
  let showsScales = $state(false);
  let form = $state<ReturnType<typeof Scorecard>>();
  let reader = $state<ReturnType<typeof ReaderView>>();
  let importer = $state<{ begin(): void }>();

  let candidates = $derived((interview?.members ?? []).filter(({ part }) => part === 'candidate'));
  let name = $derived(candidates.map(({ display_name }) => display_name).join(', '));
  let lines = $derived(record.value?.lines ?? []);
  let isLoaded = $derived(!problem && kit !== null && record.settled);
  let hasTranscript = $derived(isLoaded && lines.some(({ kind }) => kind !== 'question'));
  let hasRecord = $derived.by(() => {
    if (!record.value) return false;
    const { hasCode, messages, notes, entries } = record.value;
    const hasEntries = entries.some(({ by }) => by !== me || !sheet.writable);
    return hasCode || hasEntries || messages.length > 0 || Boolean(notes?.length);
  });
  let about = $derived.by(() => {
    const length = lengthMs(lines);
    const shares = candidates.map(({ person_id, display_name }) => {
      const share = talkShare(lines, person_id);
      return share && readerText.spoke({ name: shortName(display_name), percent: percent(share) });
    });
    const parts = [
      name && interview?.title,
      length && readerText.minutes({ minutes: minutesOf(length) }),
      ...shares,
    ];
    return parts.filter(Boolean).join(' · ');
  });
  // A spoken question need not have been selected in the guide.
  let topics = $derived.by(() => {
    const questions = interview?.questions ?? [];
    const all = hasTranscript ? questions.map(({ question_id }) => question_id) : [];
    return topicsOf(kit, questions, [...all, ...notebook.questionIds]);
  });
  let startsAt = $derived(interview?.scheduled_at ?? null);
  let isUnstarted = $derived(interview?.state === 'scheduled' || interview?.state === 'lobby');
  let isDue = $derived(interview !== null && mayBeHeld(interview.state, startsAt, Date.now()));
  let remark = $derived.by(() => {
    if (isDue) return s.submitMarksHeld;
    return isUnstarted && startsAt ? s.submitEarly({ when: dateTime(startsAt) }) : '';
  });
  let mayHaveImports = $derived(Boolean(imports.value?.items.length || imports.problem));
  const print = (): void => window.print();
  let actions = $derived<Action[]>([
    ...(sheet.writable ? [{ label: s.addPrivateNote, run: addPrivateNote }] : []),
    ...(sheet.writable && hasTranscript
      ? [{ label: showsScales ? s.hideScales : s.showScales, run: toggleScales }]
      : []),
    ...(importer ? [{ label: transcripts.open, run: () => importer?.begin() }] : []),
    ...(mayHaveImports ? [{ label: transcripts.remove.open, run: openRemoval }] : []),
    ...(isUnstarted ? [{ label: rating.toRoom, href: `/rooms/${id}` }] : []),
    { label: s.print, run: print },
    ...(sheet.writable ? [{ label: rating.cannot, run: () => (declining = true) }] : []),
  ]);

  onMount(() => {
    void read();
    const close = sheet.open();
    const unregister = register([{ id: 'print', label: t.keys.print, keys: ['p'], run: print }]);
    return () => {
      close();
      notebook.close();
      unregister();
    };
  });
  // Notes that only this device has are about someone else, and of no more use.
  $effect(() => {
    if (sheet.card?.state === 'submitted' || sheet.card?.state === 'declined') left?.forget();
  });
  $effect(() => {
    if (sheet.card?.state === 'declined' || sheet.late) reader?.showScorecard();
  });

  async function read(): Promise<void> {
    problem = '';
    try {
      [interview, kit] = await Promise.all([api.interview(id), hiring.interviewKit(id)]);
      sheet.takeKit(kit);
    } catch (error) {
      isMissing = error instanceof ApiError && error.status === 404;
      problem = isMissing ? t.missing.about : saying(error);
      return;
    }
    // An open room still delivers its queued notes.
    if (interview.state !== 'finished') return;
    left = new LeftNotes(id, browserShelf(), me, interview.questions);
  }
  async function showTranscript(): Promise<void> {
    await Promise.all([read(), record.load(), imports.load(), sheet.load()]);
  }
  function addPrivateNote(): void {
    reader?.showScorecard();
    form?.addPrivateNote();
  }
  function toggleScales(): void {
    reader?.showScorecard();
    showsScales = !showsScales;
  }
  function choose(competency: string, byKeyboard: boolean): void {
    sheet.aim = competency;
    reader?.showCompetency(competency, byKeyboard);
  }
  function focusCompetency(): void {
    reader?.showScorecard();
    void form?.focus(`competency.${sheet.aim}`);
  }
  function askToSubmit(): void {
    reader?.showScorecard();
    form?.submit();
  }
  async function openRemoval(): Promise<void> {
    await imports.load();
    if (imports.problem) toast.fail(imports.problem);
    else if (mayHaveImports) dialog = 'remove';
    else {
      toast.show(transcripts.remove.gone);
      await record.load();
    }
  }
  async function submit(): Promise<void> {
    // Submitting shows the notes to colleagues, so they go first.
    await notebook.save();
    await sheet.submit();
    dialog = null;
    announce(rating.isIn);
    // The server does this by itself only once the appointment is over.
    if (isDue) {
      interview = await markHeld(id).catch((error: unknown) => {
        toast.show(sayingFailed(error, (cause) => s.notMarkedHeld({ cause })));
        return interview;
      });
    }
    void refreshToday();
    void record.load();
  }
  function who(competency: string): string {
    const names = partOf(kit, competency).map((person) =>
      person === me ? rating.yours : nameIn(interview?.members ?? [], person),
    );
    return names.join(', ');
  }
</script>

{#snippet scorecard()}
  <Scorecard
    bind:this={form}
    {sheet}
    interview={id}
    {who}
    {notebook}
    {topics}
    {showsScales}
    onchoose={hasTranscript ? choose : undefined}
    onopen={hasTranscript ? ({ parts }) => reader?.showWords(parts) : undefined}
    onsubmit={() => (dialog = 'submit')}
  />
{/snippet}

<ScoringLayout name={name || (interview?.title ?? '')} {about} fillsWindow={hasTranscript}>
  {#snippet buttons()}
    {#if interview && isLoaded}
      {#if hasTranscript && sheet.writable}<SaveState {sheet} {notebook} />{/if}
      {#if interview.state === 'live'}<Button href="/rooms/{id}">{rating.toRoom}</Button>{/if}
      {#if !hasTranscript && hasRecord}
        <Button aria-expanded={showsRecord} onclick={() => (showsRecord = !showsRecord)}>
          {record.value?.hasCode ? s.recordWithCode : s.record}
        </Button>
      {/if}
      {#if !hasTranscript && record.value && importer}
        <Button onclick={() => importer?.begin()}>{s.importOffer}</Button>
      {/if}
      <ActionMenu name={s.more} {actions} />
      {#if hasTranscript && sheet.writable}
        <Button variant="primary" data-field="submit" onclick={askToSubmit}>{s.submit}</Button>
      {/if}
    {/if}
  {/snippet}
  {#if interview && !problem && interview.state !== 'cancelled'}
    <ImportTranscript bind:this={importer} {interview} onimported={showTranscript} />
  {/if}
  {#if interview && !problem && sheet.card?.state !== 'submitted'}
    <InterviewAttendance
      interview={id}
      version={interview.state}
      onchange={() => Promise.all([read(), sheet.load()])}
    />
  {/if}
  {#if record.problem && !problem}
    <Notice kind="warn" text={readerText.noTranscript({ cause: record.problem })}>
      <Button onclick={() => void record.load()}>{t.retry}</Button>
    </Notice>
  {/if}
  {#if problem}
    <Notice kind="bad" text={problem}>
      {#if isMissing}<Button href="/">{t.missing.home}</Button>
      {:else}<Button onclick={read}>{t.retry}</Button>{/if}
    </Notice>
  {:else if !isLoaded}
    <p class="soft" role="status">{t.loading}</p>
  {:else if hasTranscript && record.value}
    {const found = $derived(record.value)}
    <Lazy load={() => import('../reader/Reader.svelte')}>
      {#snippet children(Reader)}
        <Reader
          bind:this={reader}
          record={found}
          nameOf={(person) => nameIn(found.interview.members, person)}
          unsent={left?.items ?? []}
          {sheet}
          {notebook}
          {scorecard}
          onleave={focusCompetency}
        />
      {/snippet}
    </Lazy>
  {:else}
    {#each left?.items ?? [] as note (note.note_id)}
      <Notice kind="info" text="{readerText.unsentNote} {note.text}" />
    {/each}
    <div class={['sides', { split: showsRecord }]}>
      {#if showsRecord && record.value}
        {const found = $derived(record.value)}
        <div class="record new-page">
          <Lazy load={() => import('../debrief/RecordTabs.svelte')}>
            {#snippet children(RecordTabs)}<RecordTabs record={found} />{/snippet}
          </Lazy>
        </div>
      {/if}
      {@render scorecard()}
    </div>
  {/if}
</ScoringLayout>

<Decline {sheet} bind:open={declining} />
{#if dialog === 'submit'}
  <SubmitCard {remark} {submit} onclose={() => (dialog = null)} />
{:else if dialog === 'remove' && interview && imports.value}
  <RemoveImport
    {interview}
    imports={imports.value.items}
    onremoved={showTranscript}
    onclose={() => (dialog = null)}
  />
{/if}

<style>
  .sides {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s6);
  }
  @media screen and (min-width: 64rem) {
    .split {
      grid-template-columns: repeat(2, minmax(0, 1fr));
    }
    .record {
      position: sticky;
      inset-block-start: var(--s2);
      align-self: start;
      order: 1;
      max-height: calc(100dvh - var(--s4));
      padding: var(--s1);
      overflow-y: auto;
    }
  }
  @media print {
    .record {
      order: 1;
    }
  }
</style>
