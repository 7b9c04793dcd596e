<!-- A live interview for interviewers and observers: the briefing, then the room. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { Interview } from '../../api/types.ts';
  import { register } from '../../commands.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import Modal from '../../parts/Modal.svelte';
  import type { Room } from '../../room/room.svelte.ts';
  import { go } from '../../router.svelte.ts';
  import { guide as s, live, t, visit } from '#messages';
  import type { Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import Confirmations from './Confirmations.svelte';
  import Guide from './Guide.svelte';
  import { Interviewer } from './interviewer.svelte.ts';
  import LiveTranscript from './LiveTranscript.svelte';
  import { Meeting } from './meeting.svelte.ts';
  import { PadStage } from './pad.svelte.ts';
  import RoomLayout from './RoomLayout.svelte';
  import { canUndoStart, isAhead } from './rules.ts';
  import TypedAnswers from './TypedAnswers.svelte';

  let { room }: { room: Room } = $props();
  // A key that is held down, or pressed twice, asks once.
  const TWICE_MS = 1_000;
  const meeting = new Meeting(untrack(() => room));
  const pad = new PadStage(meeting);
  const interviewer = meeting.room.view.asks ? new Interviewer(meeting) : null;
  const scorecardUrl = `/scorecards/${meeting.room.id}`;
  const loadScorecard = () => import('../rating/ScorecardPanel.svelte');
  const transcript = { id: 'transcript', label: live.panel.transcript };
  const own = (id: keyof typeof s.tabs) => ({ id, label: s.tabs[id] });
  const tabs = interviewer ? [own('guide'), transcript, own('scorecard'), own('cv')] : [transcript];

  let tab = $state(interviewer ? 'guide' : 'transcript');
  let open = $state(true);
  let linkOf = $state.raw<Interview['members'][number] | null>(null);
  let joined = $derived(meeting.joined);
  let over = $derived(meeting.over);
  let more = $derived.by(() => {
    const all: Action[] = [];
    if (!interviewer) return all;
    const add = (label: string, run: () => void): number => all.push({ label, run });
    if (canUndoStart(room.view)) add(s.start.undo, () => void interviewer.undoStart());
    if (isAhead(room.view)) add(s.briefing.held, () => void markHeld());
    add(s.language, () => (meeting.choosingLanguage = true));
    if (meeting.members.some((one) => one.owner && one.person_id === meeting.me)) {
      for (const one of meeting.candidates) {
        add(t.consent.link({ name: one.display_name }), () => (linkOf = one));
      }
    }
    return all;
  });

  async function markHeld(): Promise<void> {
    const { Attendance } = await import('../../shared/schedule/attendance.svelte.ts');
    const attendance = new Attendance(room.id, () => {
      go(attendance.value?.state === 'held' ? scorecardUrl : `/rooms/${room.id}`, {
        replace: true,
      });
    });
    await attendance.hold();
  }
  async function show(id: string, selector: string): Promise<void> {
    tab = id;
    open = true;
    await tick();
    document.querySelector<HTMLElement>(selector)?.focus();
  }
  $effect(() => {
    if (!interviewer || !joined) return;
    const write = (name: 'question' | 'note') => (): void => {
      if (name === 'question' && !isAhead(room.view)) interviewer.page = 'all';
      if (name === 'note' && interviewer.page === 'all') interviewer.page = 'question';
      void show('guide', `textarea[name="${name}"]`);
    };
    let pressedAt = 0;
    const next = (): void => {
      if (Date.now() - pressedAt > TWICE_MS) interviewer.next();
      pressedAt = Date.now();
    };
    const toCard = (): void => void show('scorecard', '[role="tabpanel"]:not([hidden])');
    return register([
      { id: 'next-question', label: s.next, keys: ['n'], run: next },
      { id: 'own-question', label: s.keys.own, keys: ['o'], run: write('question') },
      { id: 'note', label: s.keys.note, keys: ['w'], run: write('note') },
      { id: 'scorecard', label: s.keys.card, keys: ['c'], run: toCard },
    ]);
  });
  let topic = $derived(interviewer?.at.topic?.question.question_id);
  let topicBefore: string | undefined;
  $effect(() => {
    const id = topic;
    if (id && topicBefore) untrack(() => pad.closeUnlessTask(id));
    topicBefore = id;
  });
  // Fetched on joining, so that it opens during an outage too.
  $effect(() => void (interviewer && joined && loadScorecard().catch(() => undefined)));

  // The scorecard follows the end. An interviewer who is typing stays, and opens it later.
  $effect(() => {
    if (!over || !interviewer) return;
    let isShown = true;
    const isTyping = document.activeElement?.matches('textarea:not([name="message"])');
    interviewer.confirming = null;
    void untrack(() => interviewer.notebook.flush()).then(() => {
      if (isShown && !isTyping) go(scorecardUrl, { replace: true });
    });
    return () => (isShown = false);
  });
</script>

{#if joined}
  <RoomLayout {meeting} {pad} {tabs} {more} bind:tab bind:open>
    {#snippet action()}
      {#if !interviewer}
        <Lazy quiet load={() => import('../rating/Leave.svelte')}>
          {#snippet children(Leave)}<Leave id={room.id} />{/snippet}
        </Lazy>
      {:else if over}
        <Button variant="primary" href={scorecardUrl}>{visit.after.card}</Button>
      {:else if room.view.state === 'live'}
        <Button busy={room.finishing} onclick={() => (interviewer.confirming = 'end')}>
          {room.finishing ? s.end.pending : s.end.button}
        </Button>
      {/if}
    {/snippet}
    {#snippet content(id)}
      {#if id === 'transcript' || !interviewer}
        <LiveTranscript {meeting} sheet={interviewer?.sheet} />
      {:else if id === 'guide'}
        <Guide {meeting} {interviewer} />
      {:else if id === 'scorecard'}
        <Lazy load={loadScorecard}>
          {#snippet children(ScorecardPanel)}
            <ScorecardPanel
              interviewId={room.id}
              notebook={interviewer.notebook}
              sheet={interviewer.sheet}
              questions={room.view.questions}
            />
          {/snippet}
        </Lazy>
      {:else}
        <Lazy load={() => import('./RoomCv.svelte')}>
          {#snippet children(RoomCv)}<RoomCv interview={room.id} />{/snippet}
        </Lazy>
      {/if}
    {/snippet}
    {#snippet below()}
      <TypedAnswers {meeting} isInTranscript={open && tab === 'transcript'} />
    {/snippet}
  </RoomLayout>
{:else}
  <Lazy load={() => import('./Briefing.svelte')}>
    {#snippet children(Briefing)}
      {#if meeting.ready}
        <Briefing {meeting} {interviewer} {more} />
      {:else}
        <p class="soft" role="status">{t.link.connecting}</p>
      {/if}
    {/snippet}
  </Lazy>
{/if}

{#if interviewer}<Confirmations {meeting} {interviewer} />{/if}
{#if linkOf}
  {const candidate = $derived(linkOf)}
  <Lazy quiet load={() => import('./GuestLink.svelte')}>
    {#snippet children(GuestLink)}
      <GuestLink interview={room.id} {candidate} onclose={() => (linkOf = null)} />
    {/snippet}
  </Lazy>
{/if}
{#if meeting.choosingLanguage}
  <Modal open title={s.transcription} onclose={() => (meeting.choosingLanguage = false)}>
    <Lazy load={() => import('../../realtime/speech/InterviewLanguage.svelte')}>
      {#snippet children(InterviewLanguage)}
        <InterviewLanguage interview={room.id} onsaved={() => meeting.transcription.load()} />
      {/snippet}
    </Lazy>
  </Modal>
{/if}
