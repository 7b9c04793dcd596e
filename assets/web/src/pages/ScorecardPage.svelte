<!-- The reader's scorecard of an interview, with their notes, and on request its transcript. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { ApiError, get, saying } from '../api/client.ts';
  import { hiring, type InterviewKit } from '../api/hiring.ts';
  import { api } from '../api/routes.ts';
  import type { Schemas } from '../api/schemas.ts';
  import type { Interview } from '../api/types.ts';
  import { register } from '../commands.svelte.ts';
  import { nameIn, readRecord } from '../debrief/record.ts';
  import { dateTime } from '../formats.ts';
  import { Notebook } from '../notebook/notebook.svelte.ts';
  import { topicsOf } from '../notebook/topics.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Lazy from '../parts/Lazy.svelte';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import { Sheet } from '../rating/card.svelte.ts';
  import Decline from '../rating/Decline.svelte';
  import { LeftNotes } from '../rating/notes.ts';
  import { partOf } from '../rating/plan.ts';
  import Scorecard from '../rating/Scorecard.svelte';
  import SubmitCard from '../rating/SubmitCard.svelte';
  import { browserShelf } from '../room/outbox.ts';
  import { markHeld, mayBeHeld } from '../schedule/held.ts';
  import MarkHeld from '../schedule/MarkHeld.svelte';
  import { session } from '../session.svelte.ts';
  import { heldText } from '../strings/held.ts';
  import { rating } from '../strings/rating.ts';
  import { scorecardText as s } from '../strings/scorecard.ts';
  import { transcripts } from '../strings/transcripts.ts';
  import { t } from '../strings.ts';
  import ImportTranscript from '../transcripts/ImportTranscript.svelte';
  import RemoveImport from '../transcripts/RemoveImport.svelte';
  import ActionMenu, { type Action } from '../ui/ActionMenu.svelte';
  import Button from '../ui/Button.svelte';
  import Loaded from '../ui/Loaded.svelte';
  import { Resource } from '../ui/resource.svelte.ts';
  import { toast } from '../ui/toast.svelte.ts';
  import { refreshToday } from '../today/today.svelte.ts';

  let { id: pageId }: { id: string } = $props();
  const id = untrack(() => pageId);
  const me = session.me?.id ?? '';
  const sheet = new Sheet(id, me);
  const notebook = new Notebook(id);
  const record = new Resource(() => readRecord(id));
  const imports = new Resource(() =>
    get<Schemas['ImportedTranscriptListResponse']>(
      `/interviews/${encodeURIComponent(id)}/transcript/imports`,
    ),
  );

  let interview = $state.raw<Interview | null>(null);
  let kit = $state.raw<InterviewKit | null>(null);
  let left = $state.raw<LeftNotes | null>(null);
  let problem = $state('');
  let isMissing = $state(false);
  let showsRecord = $state(false);
  let dialog = $state<'submit' | 'held' | 'remove' | null>(null);
  let declining = $state(false);
  let form = $state<{ addPrivateNote(): void }>();
  let importer = $state<{ begin(): void }>();

  let candidates = $derived(
    (interview?.members ?? [])
      .filter(({ part }) => part === 'candidate')
      .map(({ display_name }) => display_name)
      .join(', '),
  );
  let topics = $derived(topicsOf(kit, interview?.questions ?? [], notebook.questionIds));
  let startsAt = $derived(interview?.scheduled_at ?? null);
  let isUnstarted = $derived(interview?.state === 'scheduled' || interview?.state === 'lobby');
  let isDue = $derived(interview !== null && mayBeHeld(interview.state, startsAt, Date.now()));
  let remark = $derived.by(() => {
    if (isDue) return s.submitMarksHeld;
    return isUnstarted && startsAt ? s.submitEarly(dateTime(startsAt)) : '';
  });
  let mayHaveImports = $derived(Boolean(imports.value?.items.length || imports.problem));
  const print = (): void => window.print();
  let actions = $derived<Action[]>([
    ...(sheet.writable ? [{ label: s.addPrivateNote, run: () => form?.addPrivateNote() }] : []),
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
    if (left.items.length > 0) showsRecord = true;
  }
  async function showTranscript(): Promise<void> {
    await Promise.all([read(), record.load(), imports.load()]);
    showsRecord = true;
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
    if (!(await notebook.flush())) throw new Error(rating.notSavedYet);
    await sheet.submit();
    dialog = null;
    announce(rating.isIn);
    // The server does this by itself only once the appointment is over.
    if (isDue) {
      interview = await markHeld(id).catch((error: unknown) => {
        toast.show(s.notMarkedHeld(saying(error)));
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

<div class="page">
  <PageHead title={interview ? rating.titleOf(candidates || interview.title) : rating.title}>
    {#if interview && !problem}
      {#if candidates}<span class="soft position">{interview.title}</span>{/if}
      {#if interview.state === 'live'}<Button href="/rooms/{id}">{rating.toRoom}</Button>{/if}
      {#if isDue}<Button onclick={() => (dialog = 'held')}>{heldText.mark}</Button>{/if}
      <Button aria-expanded={showsRecord} onclick={() => (showsRecord = !showsRecord)}>
        {record.value?.hasCode ? s.recordWithCode : s.record}
      </Button>
      <ActionMenu name={s.more} {actions} />
    {/if}
  </PageHead>
  {#if interview && !problem && interview.state !== 'cancelled'}
    <ImportTranscript bind:this={importer} {interview} onimported={showTranscript} />
  {/if}
  {#if problem}
    <Notice kind="bad" text={problem}>
      {#if isMissing}<Button href="/">{t.missing.home}</Button>
      {:else}<Button onclick={read}>{t.retry}</Button>{/if}
    </Notice>
  {:else if !kit}
    <p class="soft" role="status">{t.loading}</p>
  {:else}
    <div class="sides" class:split={showsRecord}>
      {#if showsRecord}
        <div class="record new-page">
          <Loaded resource={record}>
            {#snippet children(found)}
              <Lazy load={() => import('../debrief/RecordTabs.svelte')}>
                {#snippet children(RecordTabs)}
                  <RecordTabs record={found} {sheet} unsent={left?.items ?? []} />
                {/snippet}
              </Lazy>
            {/snippet}
          </Loaded>
        </div>
      {/if}
      <Scorecard
        bind:this={form}
        {sheet}
        interview={id}
        {who}
        {notebook}
        {topics}
        onsubmit={() => (dialog = 'submit')}
      />
    </div>
  {/if}
</div>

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
{:else if dialog === 'held'}
  <MarkHeld interview={id} onheld={read} onclose={() => (dialog = null)} />
{/if}

<style>
  .page {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
  }
  .position {
    max-width: 20rem;
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .sides {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: var(--s6);
  }
  @media screen and (min-width: 64rem) {
    /* The form's own bar ends the page, which leaves the first screen to the ratings. */
    .page {
      margin-block: calc(-1 * var(--s3)) calc(-1 * var(--s7));
    }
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
