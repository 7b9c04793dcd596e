// The room as a page sees it: the connection's facts as reactive values, and the acts of the
// person.
import { freshId } from '../api/id.ts';
import type {
  DurableFrame,
  Id,
  LiveHint,
  Meters,
  Note,
  Present,
  Question,
  ServerFrame,
  Refusal,
} from '../api/types.ts';
import { explain } from '../lib/errors.ts';
import { explainFrame } from '../lib/frameErrors.ts';
import { announce } from '../parts/announce.svelte.ts';
import { answerInReview, isCatchingUp } from '../realtime/room/steps.ts';
import { Listening } from '../speech/listening.svelte.ts';
import type { Measured } from '../speech/measure.ts';
import { speech, t } from '#messages';
import { Connection } from './connection.ts';
import {
  current,
  empty,
  isClosed,
  isCoached,
  mainQuestions,
  open,
  type RoomView,
  unanswered,
} from './fold.ts';
import { readNotes, together } from '../realtime/room/notes.ts';
import { Drafts } from '../lib/storage.ts';
import { browserShelf, Outbox } from './outbox.ts';
import { browserWorld } from './socket.ts';
import type { Link } from './world.ts';

// Two repaints a second: faster numbers cannot be read and only distract from writing.
const REPAINT_MS = 500;
// The server's own bound for an answer, in UTF-8.
const ANSWER_BYTES_MAX = 32_768;
const QUESTION_BYTES_MAX = 2_000;
// What somebody else is saying is shown until it is final, or until nothing more comes of it.
const SAYING_MS = 8_000;
// The partial text that stands for an unsent answer, whose words stay private.
const TYPING = '…';
const TYPING_EVERY_MS = 3_000;

export class Room {
  view = $state.raw<RoomView>(empty());
  link = $state.raw<Link>({ state: 'connecting', again: false });
  meters = $state.raw<Meters>({});
  waiting = $state.raw<readonly DurableFrame[]>([]);
  hint = $state.raw<LiveHint | null>(null);
  // Who is in the room; null until it says so.
  here = $state.raw<readonly Present[] | null>(null);
  // What others are saying or writing just now, by person; it may still change.
  saying = $state.raw<Readonly<Record<Id, string>>>({});
  // Who has typed an answer and not sent it.
  typing = $state.raw<readonly Id[]>([]);
  // The interview is open again after its socket was closed for good.
  reopened = $state(false);
  // What the interviewers wrote down, oldest first; for them alone.
  notes = $state.raw<readonly Note[]>([]);
  // Chat messages that the server refused, until the chat's field has them again.
  returned = $state('');
  refusal = $state('');
  resumed = $state<number | null>(null);
  draft = $state('');
  // In a live interview: the question that somebody was writing on when something new came.
  private writing = $state<Id | null>(null);
  draftKept = $state(true);
  // False while the page catches up: a replay after loading is not news.
  fresh = $state(false);

  // In a practice: the last answer that the person has moved on from.
  private passed = $state<Id | null>(null);
  // The answer that a practice is responding to. No question is open meanwhile.
  reviewing = $derived(answerInReview(this.view, this.passed));

  question = $derived(this.asked(this.view, this.writing));
  left = $derived(unanswered(this.view));
  starting = $derived(this.waiting.some((frame) => frame.type === 'start'));
  skipping = $derived(this.waiting.some((frame) => frame.type === 'skip'));
  finishing = $derived(this.waiting.some((frame) => frame.type === 'finish'));
  // The open question's answer is on its way: submitted, not yet acknowledged or analysed.
  sending = $derived(
    this.waiting.some(
      (frame) => frame.type === 'answer' && frame.question_id === this.question?.question_id,
    ),
  );

  readonly id: Id;
  // The microphone of whoever looks at this page.
  readonly listening: Listening;
  private readonly outbox: Outbox;
  private readonly drafts: Drafts;
  private readonly connection: Connection;
  private listeners: readonly ((frame: never) => void)[] = [];
  private typingTimers: Record<Id, ReturnType<typeof setTimeout>> = {};
  private draftOf: Id | null = null;
  private earlier = { question: '', answer: '' };
  // The text that the meters are for.
  private previewed = '';
  private metersOf: Id | null = null;
  private metersNext: Meters | null = null;
  private repaint: ReturnType<typeof setTimeout> | null = null;

  constructor(id: Id) {
    this.id = id;
    const shelf = browserShelf();
    this.outbox = new Outbox(id, shelf);
    this.drafts = new Drafts(id, shelf);
    this.waiting = this.outbox.waiting();
    this.connection = new Connection(browserWorld(id), this.outbox, {
      link: (link) => this.follow(link),
      view: (view, fresh) => this.take(view, fresh),
      meters: (question, signals) => this.measure(question, signals),
      hint: (hint) => this.advise(hint),
      refused: (frame, code, refusal) => this.refuse(frame, code, refusal),
      resumed: (missed) => (this.resumed = missed),
      kept: (frame, note_id) => this.keepOwn(frame, note_id),
      frame: (frame) => this.listeners.forEach((listener) => listener(frame as never)),
      here: (people) => (this.here = people),
      note: (note) => (this.notes = together(this.notes, [note])),
      partial: (by, text) => (text === TYPING ? this.showTyping(by) : this.overhear(by, text)),
    });
    this.listening = new Listening(this.connection);
  }

  open(): () => void {
    this.connection.start();
    const online = (): void => this.connection.retry();
    window.addEventListener('online', online);
    return () => {
      window.removeEventListener('online', online);
      if (this.repaint) clearTimeout(this.repaint);
      this.connection.stop();
      this.listening.leave();
    };
  }

  // The drafts of questions that have no answer.
  get unsent(): { question: Question; text: string }[] {
    const left = this.view.questions.filter(({ answer_id }) => answer_id === null);
    return left.flatMap((question) => {
      const id = question.question_id;
      const text = id === this.draftOf ? this.draft : this.drafts.read(id);
      return text.trim() === '' ? [] : [{ question, text }];
    });
  }

  // Tells the others that an answer is being typed. Returns how to stop.
  tellTyping(): () => void {
    const tell = (): void => void this.send({ type: 'partial', text: TYPING });
    tell();
    const timer = setInterval(tell, TYPING_EVERY_MS);
    return () => clearInterval(timer);
  }

  retry(): void {
    this.connection.retry();
  }

  // Sends a frame once, without the outbox. False while offline.
  send(frame: object): boolean {
    return this.connection.sendOnce(frame);
  }

  // Calls the listener with every server frame, once the view has it. Returns how to stop.
  onFrame<Frame = ServerFrame>(listener: (frame: Frame) => void): () => void {
    this.listeners = [...this.listeners, listener];
    return () => (this.listeners = this.listeners.filter((other) => other !== listener));
  }

  // Queues a chat message. False when the queue is full.
  chat(text: string): boolean {
    return this.queue({ type: 'chat', id: freshId(), text });
  }

  start(): void {
    this.queue({ type: 'start', id: freshId() });
  }

  finish(): void {
    this.queue({ type: 'finish', id: freshId() });
  }

  // Puts a question to the candidate of a live interview; empty on success, else why not.
  ask(text: string): string {
    if (bytes(text) > QUESTION_BYTES_MAX) return t.room.questionTooLong;
    return this.queue({ type: 'ask', id: freshId(), text }) ? '' : t.room.full;
  }

  // The next time that this question is asked, its draft starts with this text.
  prefill(question: string, answer: string): void {
    this.earlier = { question, answer };
  }

  // Moves on from an answer of a practice to the open question.
  pass(answer: Id | null): void {
    this.passed = answer;
    this.turnTo(this.view, true);
  }

  // Shows what another tab has typed, so that this one does not overwrite it.
  reloadDraft(): void {
    if (this.draftOf && this.draftKept) this.draft = this.drafts.read(this.draftOf);
  }

  // Leaves the open question without an answer; what was typed for it stays on this device.
  skip(): void {
    const question = this.question;
    if (!question || this.sending || this.skipping) return;
    this.queue({ type: 'skip', id: freshId(), question_id: question.question_id });
  }

  type(text: string): void {
    this.draft = text;
    if (text.trim() === '') this.meters = {};
    const question = this.question;
    if (!question) return;
    this.draftKept = this.drafts.write(question.question_id, text);
    this.preview(text);
  }

  // Moves the meters for a text that is not in the draft yet.
  preview(text: string): void {
    this.previewed = text;
    // Nobody else reads what somebody types and may take back: only a practice looks at it.
    if (this.view.kind !== 'practice') return;
    // What is too long to be an answer would be refused as a partial one too.
    if (this.question && bytes(text) <= ANSWER_BYTES_MAX)
      this.connection.partial(this.question.question_id, text);
  }

  // Puts what oneself was heard to say in other words; empty on success, else why not.
  correct(seq: number, text: string): string {
    if (bytes(text) > ANSWER_BYTES_MAX) return t.room.tooLong;
    return this.queue({ type: 'correct', id: freshId(), seq, text }) ? '' : speech.manyCorrections;
  }

  // Empty on success, else why not. `spoken`: the times of the words, where they were said aloud; the time
  // of typing says nothing about how somebody speaks.
  submit(spoken: Measured | null = null): string {
    const question = this.question;
    const text = this.draft.trim();
    if (!question || this.sending) return '';
    if (text === '') return t.room.empty;
    if (bytes(text) > ANSWER_BYTES_MAX) return t.room.tooLong;
    const { question_id } = question;
    const frame: DurableFrame = { type: 'answer', id: freshId(), question_id, text, ...spoken };
    return this.queue(frame) ? '' : t.room.full;
  }

  // Leaves a half-written answer, which stays on this device, for what was asked meanwhile.
  turn(): void {
    this.writing = null;
    this.turnTo(this.view, false);
  }

  private asked(view: RoomView, writing: Id | null): Question | null {
    if (view.kind === 'live') return current(view, writing);
    return this.reviewing || isCatchingUp(view) ? null : open(view);
  }

  private follow(link: Link): void {
    this.link = link;
    // The timer of an earlier notice would otherwise cut the next one short.
    if (link.state !== 'open') this.resumed = null;
    // Notes are no events: those that came while nobody listened are read.
    if (link.state === 'open' && this.view.asks) void this.readNotes();
  }

  private async readNotes(): Promise<void> {
    const told = await readNotes(this.id).catch(() => null);
    if (told) this.notes = together(this.notes, told.items);
  }

  // The server tells a note to the others only.
  private keepOwn(frame: DurableFrame, note_id: Id): void {
    if (frame.type !== 'note') return;
    const { text, question_id = null } = frame;
    const [at, by] = [new Date().toISOString(), this.view.me];
    this.notes = together(this.notes, [{ note_id, at, by, text, question_id }]);
  }

  private overhear(by: Id, text: string): void {
    if (text === (this.saying[by] ?? '')) return;
    const { [by]: _, ...others } = this.saying;
    this.saying = text === '' ? others : { ...others, [by]: text };
    if (text === '') return;
    setTimeout(() => {
      if (this.saying[by] === text) this.overhear(by, '');
    }, SAYING_MS);
  }

  private showTyping(by: Id, isTyping = true): void {
    clearTimeout(this.typingTimers[by]);
    if (isTyping) this.typingTimers[by] = setTimeout(() => this.showTyping(by, false), SAYING_MS);
    if (isTyping === this.typing.includes(by)) return;
    this.typing = isTyping ? [...this.typing, by] : this.typing.filter((other) => other !== by);
  }

  private queue(frame: DurableFrame): boolean {
    this.refusal = '';
    const taken = this.connection.send(frame);
    this.waiting = this.outbox.waiting();
    return taken;
  }

  private take(view: RoomView, fresh: boolean): void {
    const before = this.view;
    this.view = view;
    const line = view.lines.at(-1);
    if (line?.by && view.lines.length > before.lines.length) this.overhear(line.by, '');
    this.fresh = fresh;
    this.waiting = this.outbox.waiting();
    const answer = view.answers.at(-1);
    if (answer && view.answers.length > before.answers.length) {
      // Only now, with the answer in the durable record, may the draft go. A practice first checks
      // that the answer has its words, because another device may have sent it.
      if (view.kind === 'live') this.drafts.write(answer.question_id, '');
      if (line?.by) this.showTyping(line.by, false);
      this.hint = null;
    }
    this.writing = this.draft.trim() === '' ? null : this.draftOf;
    this.turnTo(view, fresh);
  }

  private turnTo(view: RoomView, fresh: boolean): void {
    const question = this.asked(view, this.writing);
    if ((question?.question_id ?? null) === this.draftOf) return;
    this.draftOf = question?.question_id ?? null;
    this.hint = null;
    this.previewed = '';
    this.draft = question ? this.drafts.read(question.question_id) : '';
    if (question && question.text === this.earlier.question) {
      this.draft = this.earlier.answer;
      this.drafts.write(question.question_id, this.draft);
      this.earlier = { question: '', answer: '' };
    }
    this.meters = {};
    this.metersNext = null;
    // A draft from before a reload moves the meters again as soon as the room is open.
    if (question && this.draft) this.preview(this.draft);
    if (question && fresh) this.tellQuestion(view, question.text);
  }

  private tellQuestion(view: RoomView, text: string): void {
    // In a live interview nobody knows how many are to come, and whoever asks knows the question.
    if (view.kind === 'live') {
      if (!view.asks && !view.watches) announce(t.labelled({ label: t.room.asked, value: text }));
      return;
    }
    const main = mainQuestions(view);
    if (this.question?.because?.about || isCoached(view)) return announce(text);
    const at = Math.min(main.filter(isClosed).length + 1, main.length);
    announce(t.room.questionLive({ n: at, of: main.length, text }));
  }

  private advise(hint: LiveHint): void {
    // A hint on a question that was left meanwhile would puzzle.
    if (hint.question_id === undefined || hint.question_id === this.draftOf) this.hint = hint;
  }

  private measure(question: Id | null, signals: Meters): void {
    // What was measured may have been deleted meanwhile.
    if ((question !== null && question !== this.draftOf) || this.previewed.trim() === '') return;
    this.metersOf = this.draftOf;
    if (this.repaint) {
      this.metersNext = signals;
      return;
    }
    this.meters = signals;
    this.repaint = setTimeout(() => {
      this.repaint = null;
      const next = this.metersNext;
      this.metersNext = null;
      if (next && this.metersOf === this.draftOf) this.measure(this.draftOf, next);
    }, REPAINT_MS);
  }

  private refuse(frame: DurableFrame | null, code: string, refusal: Refusal): void {
    this.waiting = this.outbox.waiting();
    // The draft was kept, so that the words are still in the box.
    const general = explainFrame(code, frame?.type);
    this.refusal = general;
    if (refusal.errors ?? refusal.key) {
      void explain({ ...refusal, status: 0 }).then(({ fields, message }) => {
        if (this.refusal === general) this.refusal = fields[0]?.detail ?? message;
      });
    }
    if (frame?.type === 'answer' && frame.question_id === this.draftOf && this.draft === '') {
      this.draft = frame.text;
    }
    if (frame?.type === 'chat') {
      this.returned = [this.returned, frame.text].filter(Boolean).join('\n');
    }
  }
}

function bytes(text: string): number {
  return new TextEncoder().encode(text).length;
}
