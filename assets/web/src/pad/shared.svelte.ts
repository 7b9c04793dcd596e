// A room's pad as reactive values. It outlives the editor, so hiding the pad loses no edit.
import type { ChangeSet } from '@codemirror/state';
import { saying } from '../api/client.ts';
import { freshId } from '../api/id.ts';
import type { Id } from '../api/types.ts';
import type { Room } from '../room/room.svelte.ts';
import { session } from '../session.svelte.ts';
import { padApi } from './api.ts';
import { difference } from './changes.ts';
import { PadDrafts } from './drafts.ts';
import type { Pad, PadFrame } from './protocol.ts';
import { PadRuns } from './runs.svelte.ts';
import { toLanguage, toQuestion } from './starter.ts';
import { PadSync, type Draft, type SaveState, type SyncPort } from './sync.ts';
import { CodeTasks } from './tasks.svelte.ts';

const byRoom = new WeakMap<Room, SharedPad>();

export class SharedPad {
  /** Null until the pad is loaded. */
  sync = $state.raw<PadSync | null>(null);
  pad = $state.raw<Pad | null>(null);
  state = $state<SaveState>('saved');
  refusal = $state('');
  problem = $state('');
  /** The question that the room is at. */
  questionId: Id | null = null;
  /** Set by the editor while it is shown. */
  onReceived: ((changes: ChangeSet, author: Id | null) => void) | null = null;
  readonly tasks: CodeTasks;
  readonly runs: PadRuns;

  private readonly room: Room;
  private readonly interviewId: Id;
  private readonly drafts: PadDrafts;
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
    this.drafts = new PadDrafts(interviewId, session.me?.id ?? '');
    room.onFrame<PadFrame>((frame) => {
      if (this.sync) this.sync.receive(frame);
      else if (frame.type === 'pad_edit' || frame.type === 'pad_version') this.early.push(frame);
      else if (frame.type === 'welcome' && this.problem) void this.load();
    });
    void this.load();
  }

  async load(): Promise<void> {
    try {
      const pad = await padApi.read(this.interviewId);
      this.problem = '';
      if (this.sync) return;
      this.sync = new PadSync(this.port(), pad, this.draftFor(pad));
      for (const frame of this.early.splice(0)) this.sync.receive(frame);
      this.sync.resume();
    } catch (error) {
      if (!this.sync) this.problem = saying(error);
    }
  }

  /** Whether a question was asked after the pad's own. Members who lag behind never switch back. */
  isNewer(questionId: Id | null, pad: Pad): boolean {
    const askedAt = (id: Id | null) =>
      this.room.view.questions.find((question) => question.question_id === id)?.asked_seq ?? 0;
    return askedAt(questionId) > askedAt(pad.question_id);
  }

  chooseLanguage(language: string): void {
    this.sync?.plan((pad) => toLanguage(pad, language, this.tasks.get(pad.question_id)));
  }

  /** Shows a question's earlier code, or else its starter code. */
  async open(question_id: Id, onlyIfNewer: boolean): Promise<void> {
    try {
      const solutions = this.pad?.version ? await padApi.solutions(this.interviewId) : [];
      const earlier = solutions.find((solution) => solution.question_id === question_id);
      const target = { question_id, earlier, task: this.tasks.get(question_id) };
      this.problem = '';
      this.sync?.plan((pad) => {
        if (onlyIfNewer && !this.isNewer(question_id, pad)) return null;
        return toQuestion(pad, this.tasks.get(pad.question_id), target);
      });
    } catch (error) {
      this.problem = saying(error);
    }
  }

  private draftFor(pad: Pad): Draft | null {
    const draft = this.drafts.read();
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
      questionFor: (pad) => this.questionFor(pad),
    };
  }

  /** Without starter code, typing files the pad under the current question. */
  private questionFor(pad: Pad): Id | undefined {
    const { tasks, questionId } = this;
    if (!questionId || tasks.isLoading || tasks.problem) return undefined;
    // A follow-up to a problem keeps that problem's example tests.
    if (tasks.get(questionId) || tasks.get(pad.question_id)) return undefined;
    return this.isNewer(questionId, pad) ? questionId : undefined;
  }

  private publish(): void {
    if (!this.sync) return;
    const { pad, state, refusal, draft } = this.sync;
    this.pad = pad;
    this.state = state;
    this.refusal = refusal;
    this.drafts.write(draft);
    if (!draft) this.runs.saved(pad.version);
  }
}
