// A room's pad as reactive values. It outlives the editor, so hiding the pad loses no edit.
import type { ChangeSet } from '@codemirror/state';
import { saying } from '../../api/client.ts';
import { freshId } from '../../api/id.ts';
import type { Id } from '../../api/types.ts';
import type { Room } from '../../room/room.svelte.ts';
import { padText } from '#messages';
import { toast } from '../../ui/toast.svelte.ts';
import { padApi } from './api.ts';
import { difference } from './changes.ts';
import type { Code, Pad, PadFrame, PadHistory } from './protocol.ts';
import { dueQuestion, questionForTyping, type Situation } from './questions.ts';
import { PadRuns } from './runs.svelte.ts';
import { toLanguage, toQuestion } from './starter.ts';
import { PadSync, type Draft, type SaveState, type SyncPort } from './sync.ts';
import { CodeTasks } from './tasks.svelte.ts';
import { UnsavedOutbox } from './unsaved.svelte.ts';

const byRoom = new WeakMap<Room, SharedPad>();

export class SharedPad {
  /** Null until the pad is loaded. */
  sync = $state.raw<PadSync | null>(null);
  pad = $state.raw<Pad | null>(null);
  state = $state<SaveState>('saved');
  refusal = $state('');
  problem = $state('');
  /** The question that the room is at. */
  questionId = $state<Id | null>(null);
  /** The question that this member chose, until the pad is there. */
  chosen = $state<Id | null>(null);
  /** When any member last typed, by `performance.now`. */
  typedAt = $state(-Infinity);
  /** Set by the editor while it is shown. */
  onReceived: ((changes: ChangeSet, author: Id | null) => void) | null = null;
  readonly tasks: CodeTasks;
  readonly runs: PadRuns;

  private readonly room: Room;
  private readonly interviewId: Id;
  private readonly outbox: UnsavedOutbox;
  /** It is read again whenever the pad moves to another question. */
  private history = $state.raw<PadHistory | null>(null);
  private movedAt = $state(0);
  /** The frames that arrive while the pad loads. */
  private early: PadFrame[] = [];

  static of(room: Room, interviewId: Id): SharedPad {
    const shared = byRoom.get(room) ?? new SharedPad(room, interviewId);
    byRoom.set(room, shared);
    return shared;
  }

  private constructor(room: Room, interviewId: Id) {
    this.room = room;
    this.interviewId = interviewId;
    this.tasks = CodeTasks.of(room, interviewId);
    this.runs = new PadRuns(room, interviewId);
    this.outbox = UnsavedOutbox.of(interviewId);
    room.onFrame<PadFrame>((frame) => {
      if (this.sync) this.sync.receive(frame);
      else if (frame.type === 'pad_edit' || frame.type === 'pad_version') this.early.push(frame);
      if (frame.type === 'pad_edit' && !frame.language) this.typedAt = performance.now();
      if (frame.type !== 'welcome') return;
      void this.outbox.send();
      if (this.problem) void this.load();
    });
    void this.load();
  }

  /** Null while the pad loads. */
  get situation(): Situation | null {
    const { pad, history, tasks, room } = this;
    if (!pad || !history) return null;
    return {
      questions: room.view.questions,
      history,
      current: this.questionId,
      shown: pad.question_id,
      isPractice: room.view.kind === 'practice',
      hasTask: (question) => tasks.get(question) !== undefined,
      isFromKit: (question) => tasks.fromKit.includes(question),
    };
  }

  /** The question that the pad should follow the room to. */
  get due(): Id | null {
    return this.situation && this.hasHistory ? dueQuestion(this.situation) : null;
  }

  /** Whether the pad was edited after its question's last run. */
  get isEditedSinceRun(): boolean {
    const { pad, history, room } = this;
    const run = pad && this.runs.latest(pad.question_id);
    if (!pad || !run || run.version >= pad.version) return false;

    // A visit to another question changes the version, but not the code.
    const code = history?.items.find((one) => one.question_id === pad.question_id);
    const stored = room.view.runs.findLast((one) => one.version === run.version);
    const isSame = code?.text === pad.text && code.language === pad.language;
    return !(isSame && stored && code.run_seqs.includes(stored.seq));
  }

  /** Reads each question's code, and the first time also the pad. Returns whether it could. */
  async load(): Promise<boolean> {
    try {
      const pad = this.sync?.pad ?? (await padApi.read(this.interviewId));
      const history = await padApi.questions(this.interviewId);
      if (history.version >= (this.history?.version ?? 0)) this.history = history;
      this.problem = '';
      if (this.sync) return true;
      this.sync = new PadSync(this.port(), pad, this.draftFor(pad));
      for (const frame of this.early.splice(0)) this.sync.receive(frame);
      this.sync.resume();
      return true;
    } catch (error) {
      this.problem = saying(error);
      return false;
    }
  }

  chooseLanguage(language: string): void {
    this.sync?.plan((pad) => toLanguage(pad, language, this.tasks.get(pad.question_id)));
  }

  /** Shows a question's earlier code, or else its starter code. */
  async open(question_id: Id, onlyIfDue = false): Promise<void> {
    if (!onlyIfDue) this.chosen = question_id;
    if (!(await this.load())) {
      this.chosen = null;
      return;
    }
    this.sync?.plan((pad) => {
      this.publish();
      if ((onlyIfDue ? this.due : this.chosen) !== question_id) return null;
      // Another member has moved the pad meanwhile, so the code at hand may be outdated.
      if (!this.hasHistory) {
        void this.open(question_id);
        return null;
      }
      const earlier = this.history?.items.find((code) => code.question_id === question_id);
      const target = { question_id, earlier, task: this.tasks.get(question_id) };
      return toQuestion(pad, this.tasks.get(pad.question_id), target);
    });
  }

  /** Loads code under its question. If that is not an asked one, the pad keeps its question. */
  restore(question: Id | null, { text, language }: Code): void {
    this.sync?.plan(() => {
      const found = this.room.view.questions.find((one) => one.question_id === question);
      return { text, language, ...(found?.asked_seq ? { question_id: found.question_id } : {}) };
    });
  }

  /** Whether the history includes the pad's last move. */
  private get hasHistory(): boolean {
    return this.history !== null && this.history.version >= this.movedAt;
  }

  private draftFor(pad: Pad): Draft | null {
    const draft = this.outbox.drafts.read();
    if (!draft || draft.pad.version <= pad.version) return draft;
    // The server was restored from a backup, and lacks the version that the draft builds on.
    const typed = new PadSync(this.port(), draft.pad, draft).doc.toString();
    return { pad, sent: null, unsent: difference(pad.text, typed) };
  }

  private port(): SyncPort {
    return {
      send: (frame) => this.room.send(frame),
      edits: (after) => padApi.editsAfter(this.interviewId, after),
      freshId,
      later(ms, act) {
        const timer = setTimeout(act, ms);
        return () => clearTimeout(timer);
      },
      received: (changes, author) => this.onReceived?.(changes, author),
      changed: () => this.publish(),
      questionFor: (startsOver) => this.questionFor(startsOver),
      setAside: (unsaved) => this.outbox.add(unsaved),
      switchRefused: (code) => {
        this.chosen = null;
        if (code === 'room.full') toast.fail(padText.cannotSwitch);
      },
    };
  }

  private questionFor(startsOver: boolean): Id | undefined {
    const { tasks, situation } = this;
    if (!situation || !this.hasHistory || tasks.isLoading || tasks.problem) return undefined;
    return questionForTyping(situation, startsOver);
  }

  private publish(): void {
    if (!this.sync) return;
    const { pad, state, refusal, draft, movedAt } = this.sync;
    this.pad = pad;
    this.state = state;
    this.refusal = refusal;
    this.outbox.drafts.write(draft);
    this.outbox.drop((unsaved) => unsaved.text === pad.text);
    if (this.chosen === pad.question_id) this.chosen = null;
    if (movedAt > this.movedAt) void this.load();
    this.movedAt = movedAt;
    if (!draft) this.runs.saved(pad.version);
  }
}
