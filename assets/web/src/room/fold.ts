// The room as a value: what the page knows after each event. Pure, so that a replay gives the same
// page.
import type {
  Analysis,
  Because,
  Id,
  Interview,
  InterviewState,
  Question,
  RoomEvent,
  Spoken,
  Time,
  TimedWord,
} from '../api/types.ts';

export interface Line {
  seq: number;
  // When it was said; the text of what is spoken comes a little later.
  at: Time;
  kind: 'question' | 'answer' | 'said';
  text: string;
  question_id: Id | null;
  // Whose words these are; null where the room itself asks.
  by?: Id | null;
  // For what was heard and not typed.
  spoken?: Spoken | undefined;
  words?: TimedWord[] | undefined;
  // Present if people shared the microphone or track. With `unknown`, `by` only recorded it.
  attribution?: 'unknown' | 'guessed' | 'named';
  // Whoever said it has put it right.
  corrected?: boolean;
}

export interface Answered {
  answer_id: Id;
  question_id: Id;
  text: string;
  at: Time;
  analysis: Analysis | null;
}

export interface Message {
  seq: number;
  at: Time;
  by: Id | null;
  text: string;
}

// One run of the code pad, as the browser that ran it reported it.
export interface CodeRun {
  seq: number;
  at: Time;
  by: Id | null;
  version: number;
  language: string;
  question_id?: Id | null;
  status: 'ok' | 'error' | 'timeout' | 'out_of_memory' | 'output_limit';
  output: string;
  duration_ms: number;
  tests?: { passed: number; total: number } | null;
  truncated: boolean;
}

export interface RoomView {
  seq: number;
  // The server's last event when the connection opened. Events up to it are replayed.
  last_seq: number;
  auto_ask: boolean;
  kind: Interview['kind'];
  state: InterviewState;
  // Whether one asks the questions here: as an interviewer of a live interview.
  asks: boolean;
  // Whether one only looks on: an observer.
  watches: boolean;
  // Whether one starts it and ends it: its owner.
  leads: boolean;
  // This member's id. It is not the account's if they applied before they had one.
  me: Id;
  title: string;
  role: string | null;
  members: Interview['members'];
  questions: Question[];
  answers: Answered[];
  lines: Line[];
  messages: Message[];
  runs: CodeRun[];
  // Whether a start was taken back. An interview that is reopened after its end is like a new one.
  was_reset: boolean;
  // Whether the events so far end with a finish. During a replay, `state` is ahead of them.
  has_finished: boolean;
  started_at: Time | null;
  report_ready: boolean;
}

export function empty(): RoomView {
  return {
    seq: 0,
    last_seq: 0,
    auto_ask: false,
    kind: 'practice',
    state: 'lobby',
    asks: false,
    watches: false,
    leads: false,
    me: '',
    title: '',
    role: null,
    members: [],
    questions: [],
    answers: [],
    lines: [],
    messages: [],
    runs: [],
    was_reset: false,
    has_finished: false,
    started_at: null,
    report_ready: false,
  };
}

// The interview as the server states it; what events have told already is newer and stays.
export function withInterview(view: RoomView, interview: Interview): RoomView {
  const questions = interview.questions.map((question) => {
    const known = view.questions.find((other) => other.question_id === question.question_id);
    return {
      ...question,
      because: known?.because,
      asked_seq: question.asked_seq ?? known?.asked_seq ?? null,
      answer_id: question.answer_id ?? known?.answer_id ?? null,
      turn: known && isClosed(known) ? known.turn : question.turn,
    };
  });
  const extra = view.questions.filter(
    (known) => !questions.some((question) => question.question_id === known.question_id),
  );
  return {
    ...view,
    last_seq: interview.last_seq,
    auto_ask: interview.auto_ask,
    kind: interview.kind,
    state: interview.state,
    title: interview.title,
    role: interview.role,
    members: interview.members,
    started_at: interview.started_at ?? view.started_at,
    report_ready: view.report_ready || interview.report_ready,
    questions: [...questions, ...extra],
  };
}

// Null when an event is missing before this one: the caller must ask again from `view.seq`.
type Pending = Head &
  (
    | { kind: 'interview.reset' }
    | { kind: 'chat.message'; data: { text: string } }
    | { kind: 'code.ran'; data: Omit<CodeRun, keyof Head> }
  );
export function fold(view: RoomView, event: RoomEvent | Pending): RoomView | null {
  if (event.seq <= view.seq) return view;
  if (event.seq !== view.seq + 1) return null;
  const next = applied(view, event);
  // A live interview can be reopened, so a replay passes through states that are over.
  const isReplayed = view.kind === 'live' && event.seq <= view.last_seq;
  return isReplayed ? { ...next, state: view.state } : next;
}

function applied(view: RoomView, event: RoomEvent | Pending): RoomView {
  const next = { ...view, seq: event.seq };
  switch (event.kind) {
    case 'interview.started':
      return { ...next, state: 'live', started_at: event.at };
    case 'interview.reset':
      return reset(next);
    case 'chat.message':
      return { ...next, messages: [...view.messages, { ...head(event), ...event.data }] };
    case 'code.ran':
      return { ...next, runs: [...view.runs, { ...head(event), ...event.data }] };
    case 'question.asked':
      return asked(next, event, event.data);
    case 'question.skipped':
      return {
        ...next,
        questions: view.questions.map((question) =>
          question.question_id === event.data.question_id
            ? { ...question, turn: 'skipped' }
            : question,
        ),
      };
    case 'transcript.final':
      return said(next, event, event.data);
    case 'transcript.corrected':
      // The times belong to the words that were heard, and go with them.
      return amend(next, [event.data.of], { text: event.data.text, words: undefined, corrected: true });
    case 'transcript.attributed':
      return amend(next, event.data.seqs, { by: event.data.person_id, attribution: 'named' });
    case 'transcript.removed':
      return { ...next, lines: view.lines.filter((l) => l.spoken?.listen !== event.data.listen) };
    case 'answer.analysed':
      return answered(next, event, event.data);
    case 'answer.deleted':
      return withoutAttempt(next, event.data.question_id, event.data.follow_ups);
    case 'interview.finished':
      return { ...next, state: 'finished', has_finished: true };
    case 'interview.cancelled':
      return { ...next, state: 'cancelled' };
    case 'report.ready':
      return { ...next, report_ready: true };
    default:
      return next;
  }
}

// Whether a question takes no answer any more.
export function isClosed(question: Question): boolean {
  return question.turn === 'analysed' || question.turn === 'skipped';
}

// Whether a question was asked and answered before, in the same words.
export function isAgain(view: RoomView, question: Question): boolean {
  const same = (one: Question): boolean => one !== question && one.text === question.text;
  return view.questions.some((one) => same(one) && one.turn === 'analysed');
}

// The question that waits for an answer: a follow-up or another try while its answer is fresh, else
// the earliest asked one.
export function open(view: RoomView): Question | null {
  const waiting = view.questions.filter((q) => q.asked_seq !== null && !isClosed(q));
  const late = (q: Question): number => (q.because?.about || isAgain(view, q) ? 0 : 1);
  waiting.sort((a, b) => late(a) - late(b) || (a.asked_seq ?? 0) - (b.asked_seq ?? 0));
  return waiting[0] ?? null;
}

// What the candidate of a live interview answers: what was asked last, for many an answer is spoken and
// never written. Only whoever is writing finishes that one first.
export function current(view: RoomView, writing: Id | null): Question | null {
  const asked = view.questions.filter((q) => q.asked_seq !== null);
  const begun = asked.find((q) => q.question_id === writing && !isClosed(q));
  if (begun) return begun;
  const last = asked.sort((a, b) => (a.asked_seq ?? 0) - (b.asked_seq ?? 0)).at(-1);
  return last && !isClosed(last) ? last : null;
}

// The answer that a reply to a follow-up question belongs to. Any other answer is its own.
export function mainAnswer(view: RoomView, answer: Answered): Answered {
  const because = view.questions.find((q) => q.question_id === answer.question_id)?.because;
  const earlier = view.answers.find((one) => one.question_id === because?.about);
  if (!earlier || because?.rule === 'stretch') return answer;
  const main = mainAnswer(view, earlier);
  return because?.rule === 'retry' && main === earlier ? answer : main;
}

// The questions that count toward progress: neither retries nor follow-ups.
export function mainQuestions(view: RoomView): Question[] {
  return view.questions.filter((question) => !question.because?.about);
}

// Whether the coach picks the questions one by one, so that their number is open.
export function isCoached(view: RoomView): boolean {
  return view.questions.some((question) => question.because?.rule === 'next.bank');
}

// The lines as people talked: what was begun first stands first, though its text may come later.
export function inOrder(lines: readonly Line[]): Line[] {
  return [...lines].sort((a, b) => a.at.localeCompare(b.at) || a.seq - b.seq);
}

export function unanswered(view: RoomView): Question[] {
  return mainQuestions(view).filter((question) => question.answer_id === null);
}

// What every event says of itself.
type Head = Pick<RoomEvent, 'seq' | 'at' | 'by'>;

function head({ seq, at, by }: Head): Omit<Message, 'text'> {
  return { seq, at, by: by ?? null };
}

// A start was taken back: no question has been asked. What interviewers said stays on record.
function reset(view: RoomView): RoomView {
  const questions = view.questions.map((q): Question => ({ ...q, asked_seq: null, turn: 'planned' }));
  const lines = view.lines.filter((line) => line.kind !== 'question');
  const undone = { was_reset: !view.has_finished, has_finished: false, report_ready: false };
  return { ...view, ...undone, state: 'lobby', started_at: null, questions, lines };
}

function asked(
  view: RoomView,
  { seq, at, by }: Head,
  { question_id, text, because }: { question_id: Id; text: string; because?: Because },
): RoomView {
  const known = view.questions.some((question) => question.question_id === question_id);
  const fresh: Question = {
    question_id,
    text,
    because,
    competency: null,
    asked_seq: seq,
    answer_id: null,
    turn: 'asked',
  };
  const questions: Question[] = known
    ? view.questions.map((q) =>
        q.question_id === question_id ? { ...q, asked_seq: seq, turn: 'asked', because } : q,
      )
    : [...view.questions, fresh];
  const line: Line = { seq, at, by, kind: 'question', text, question_id };
  return { ...view, questions, lines: [...view.lines, line] };
}

function said(
  view: RoomView,
  { seq, at, by }: Head,
  data: { question_id?: Id; text: string; words?: TimedWord[]; spoken?: Spoken },
): RoomView {
  const { words, spoken, question_id = null } = data;
  const begun = spoken?.at ?? at;
  const line: Line = { ...data, seq, at: begun, by, kind: 'said', question_id, words, spoken };
  return { ...view, lines: [...view.lines, line] };
}

function amend(view: RoomView, seqs: readonly number[], change: Partial<Line>): RoomView {
  const lines = view.lines.map((line) => (seqs.includes(line.seq) ? { ...line, ...change } : line));
  return { ...view, lines };
}

function answered(
  view: RoomView,
  { seq, at, by }: Head,
  data: { answer_id: Id; question_id: Id; text: string; analysis: Analysis | null },
): RoomView {
  const { question_id, answer_id, text } = data;
  const questions: Question[] = view.questions.map((question) =>
    question.question_id === question_id ? { ...question, answer_id, turn: 'analysed' } : question,
  );
  const line: Line = { seq, at, by, kind: 'answer', text, question_id };
  return {
    ...view,
    questions,
    answers: [...view.answers, { ...data, at }],
    lines: [...view.lines, line],
  };
}

function withoutAttempt(view: RoomView, question: Id, followUps: readonly Id[]): RoomView {
  const stays = ({ question_id: id }: { question_id: Id | null }): boolean =>
    id !== question && !followUps.includes(id ?? '');
  const questions = view.questions.flatMap((q): Question[] =>
    q.question_id === question ? [{ ...q, answer_id: null, turn: 'skipped' }] : [q].filter(stays),
  );
  const lines = view.lines.filter(
    (line) => stays(line) || (line.kind === 'question' && line.question_id === question),
  );
  return { ...view, questions, lines, answers: view.answers.filter(stays), report_ready: false };
}
