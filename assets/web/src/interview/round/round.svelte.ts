// An interviewer's notes and scorecard in a phone or on-site round, and the steps that end it.
// Create it while a component initialises, because it runs effects.
import { untrack } from 'svelte';
import { saying } from '../../api/client.ts';
import { type CardPatch, hiring, type Outcome } from '../../api/hiring.ts';
import { announce } from '../../parts/announce.svelte.ts';
import { Sheet } from '../../rating/card.svelte.ts';
import type { Room } from '../../room/room.svelte.ts';
import { Attendance } from '../../shared/schedule/attendance.svelte.ts';
import { markHeld, mayBeHeld } from '../../shared/schedule/held.ts';
import { refreshToday } from '../../shared/today/today.svelte.ts';
import { rating } from '#messages';
import { Resource } from '../../ui/resource.svelte.ts';
import { isEarly } from '../live/rules.ts';
import { Notebook } from '../notebook/notebook.svelte.ts';
import { type Topic, topicsOf } from '../notebook/topics.ts';
import { impliedEdits } from './implied.ts';
import { readRound, type RoundFacts } from './load.ts';

const ATTENDANCE_REFRESH_MS = 60_000;

export class Round {
  readonly room: Room;
  readonly facts: Resource<RoundFacts>;
  readonly notebook: Notebook;
  readonly sheet: Sheet;
  readonly attendance: Attendance;
  // The decision that goes with the scorecard.
  outcome = $state<Outcome | null>(null);
  busy = $state(false);
  problem = $state('');
  // Submitting waits for a confirmation, because the appointment is still far off.
  confirming = $state(false);

  constructor(room: Room) {
    this.room = room;
    this.facts = new Resource(() => readRound(room.id));
    this.notebook = new Notebook(room.id);
    this.sheet = new Sheet(room.id, room.view.me);
    this.attendance = new Attendance(room.id, () => this.reload());

    // The page is often opened long before the appointment.
    $effect(() => {
      void room.view.state;
      untrack(() => void this.attendance.load());
      const timer = setInterval(() => void this.attendance.load(), ATTENDANCE_REFRESH_MS);
      return () => clearInterval(timer);
    });
    $effect(() => () => this.notebook.close());
    $effect(() => untrack(() => this.sheet.open()));
    $effect(() =>
      room.onFrame(({ type }) => {
        if (type === 'notebook' || type === 'welcome') void this.notebook.refresh();
      }),
    );
    $effect(() => {
      const kit = this.facts.value?.kit;
      if (kit) untrack(() => this.sheet.takeKit(kit));
    });
  }

  // The room itself, which has transcription, the call, the chat and the code pad.
  get roomUrl(): string {
    return `/rooms/${this.room.id}?view=room`;
  }

  get topics(): Topic[] {
    const { questions } = this.room.view;
    const all = questions.map(({ question_id }) => question_id);
    return topicsOf(this.facts.value?.kit ?? null, questions, all);
  }

  get implied(): CardPatch {
    const { card } = this.sheet;
    return card ? impliedEdits(card, this.topics, (id) => this.notebook.own(id), this.outcome) : {};
  }

  // Submits, marks as held and decides. After a failure, another call does the steps that are left.
  async conclude(isConfirmed = false): Promise<void> {
    if (this.busy) return;
    this.busy = true;
    this.problem = '';

    try {
      // The time or the panel may have changed since the page opened.
      const facts = await readRound(this.room.id);
      this.facts.value = facts;

      const { state, starts_at } = facts.appointment;
      const isAhead = state === 'scheduled' && isEarly(starts_at, Date.now());
      this.confirming = isAhead && !isConfirmed && this.sheet.writable;
      if (this.confirming || state === 'cancelled') return;

      await this.submit();
      await this.end(facts);
      await this.decide();
      void this.attendance.load();
      void refreshToday();
    } catch (error) {
      this.problem = saying(error);
    } finally {
      this.busy = false;
    }
  }

  private async reload(): Promise<void> {
    // The socket of a finished interview is closed for good.
    const isReopened = this.room.link.state === 'ended' && this.attendance.value?.state !== 'held';
    if (isReopened && (await this.notebook.flush())) this.room.reopened = true;
    else await Promise.all([this.facts.load(), this.sheet.load()]);
  }

  private async submit(): Promise<void> {
    await this.notebook.save();
    if (!this.sheet.writable) return;

    this.sheet.edit(this.implied);
    await this.sheet.submit();
    announce(rating.isIn);
  }

  // One member of a panel neither ends a running interview nor closes one before its time.
  private async end({ appointment, isOnlyInterviewer }: RoundFacts): Promise<void> {
    const { state, starts_at } = appointment;
    const notBefore = isOnlyInterviewer ? null : starts_at;
    if (state === 'live' && isOnlyInterviewer) this.room.finish();
    if (mayBeHeld(state, notBefore, Date.now())) await markHeld(this.room.id);
  }

  // A decision that needs a reason is left to the form that follows.
  private async decide(): Promise<void> {
    const { outcome, room } = this;
    if (!outcome) return;

    const { may_decide, without_reason } = await hiring.decisions(room.id);
    if (!may_decide || !without_reason.includes(outcome)) return;
    await hiring.decide(room.id, {
      outcome,
      reason: '',
      expected_decisions: 0,
      expected_active: outcome !== 'decline',
    });
  }
}
