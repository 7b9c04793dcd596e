// The microphone of one room: whether it listens, how loud it is, what was heard, and what is wrong. The
// core of speaking in practices and in live interviews alike.
import { api } from '../api/routes.ts';
import type { Id, TimedWord } from '../api/types.ts';
import type { SpeechLine } from '../room/world.ts';
import { speech as s } from '#messages';
import type { Pcm } from './kept.ts';
import { type Microphone, noMicrophone, openMicrophone } from './microphone.ts';
import { type Talk, Voice } from './voice.ts';

// `asking`: the microphone is being opened. `finishing`: it is closed, and the last words are read.
export type Phase = 'off' | 'asking' | 'listening' | 'finishing';

export interface Heard {
  // Which listening it belongs to: `spoken.listen` of its event.
  listen: string;
  text: string;
  words: TimedWord[];
  // In seconds since that listening began.
  from_s: number;
  to_s: number;
  question_id: Id | null;
}

// A microphone and what it is heard for.
interface Session {
  microphone: Microphone | null;
  talk: Talk | null;
}

// The end of a word comes after the key that stops the listening.
const TAIL_MS = 250;
// A connection that is back sooner than this is not worth a word.
const PATIENCE_MS = 1_000;
// How much of the level is left a piece of sound later: a meter that jumps cannot be read.
const FALL = 0.8;

export class Listening {
  phase = $state<Phase>('off');
  // From 0 to 1, about twelve times a second while it listens.
  level = $state(0);
  // Words that may still change.
  partial = $state('');
  muted = $state(false);
  // The microphone of an open call, which shares `muted`, or the one chosen for a practice.
  callDevice = $state<string | null>(null);
  // Whole seconds that the text is behind the voice.
  behind = $state(0);
  // Null until the server has said whether it can listen; `why` says what the browser lacks.
  available = $state<boolean | null>(null);
  why = $state('');
  private fault = $state('');
  private advice = $state('');
  private code = $state('');
  private gone = $state(false);
  // Whether `trouble` only says that the microphone hears nothing.
  isQuiet = $derived(!this.fault && !this.gone && ['silent', 'dead'].includes(this.code));
  // One sentence for whoever speaks, or nothing.
  trouble = $derived.by(() => {
    if (this.fault) return this.fault;
    // What was wrong with the last words is said when they have been read, after the microphone has closed.
    if (this.phase === 'off') return this.advice;
    if (this.gone) return this.phase === 'finishing' ? s.goneKept : s.gone;
    return this.advice;
  });
  // Whether the server would not read something of what was said since it was started. Whoever tells the
  // person takes it back.
  missed = false;
  // Words that are durable, each once and in the order in which they were said.
  onfinal: (heard: Heard) => void = () => undefined;
  // Each piece of audio before it is sent for transcription, with its level from 0 to 1.
  onsound: (pcm: Pcm, level: number, talk: Talk) => void = () => undefined;

  private readonly voice: Voice;
  private session: Session | null = null;
  private question: Id | null = null;
  // The device that was opened last, and whether the server has yet to learn of a change.
  private device: string | null = null;
  private isNewMicrophone = false;
  // Counts the acts of the person: a microphone that is granted after the next one is closed again.
  private turn = 0;
  private up: AbortController | null = null;
  private patience: ReturnType<typeof setTimeout> | undefined;

  constructor(line: SpeechLine) {
    this.voice = new Voice(line, {
      heard: (heard) => this.onfinal(heard),
      partial: (text) => (this.partial = text),
      hearing: (behind, advice, code = '') => ([this.behind, this.advice, this.code] = [behind, advice, code]),
      refused: (detail) => this.refused(detail),
      line: (open) => this.follow(open),
      ended: () => this.leave(),
      later: (ms, act) => void setTimeout(act, ms),
    });
  }

  // Asks for the microphone and listens. While it listens already: goes on under another question.
  async start(question: Id | null): Promise<void> {
    this.question = question;
    if (this.phase === 'asking') return;
    this.fault = this.advice = '';
    this.missed = false;
    if (this.session) return this.begin(this.session);
    this.phase = 'asking';
    const turn = (this.turn += 1);
    const session: Session = { microphone: null, talk: null };
    this.up = new AbortController();
    try {
      session.microphone = await openMicrophone(
        (pcm, level) => this.take(session, pcm, level),
        (why) => this.end(why),
        this.up.signal,
        this.callDevice ?? '',
      );
    } catch (error) {
      if (turn !== this.turn) return;
      this.fault = error instanceof Error ? error.message : s.faults.other;
      this.phase = this.rest();
      return;
    }
    if (turn !== this.turn) return session.microphone.close();
    this.isNewMicrophone ||= this.device !== null && this.device !== session.microphone.device;
    this.device = session.microphone.device;
    this.session = session;
    this.phase = 'listening';
    session.microphone.mute(this.muted);
    this.begin(session);
  }

  // Resolves when everything that was said until now is durable, or will never be.
  async stop(): Promise<void> {
    this.turn += 1;
    this.up?.abort();
    const session = this.session;
    this.session = null;
    this.phase = session ? 'finishing' : this.rest();
    if (session) {
      if (!this.muted) await new Promise((done) => setTimeout(done, TAIL_MS));
      session.microphone?.close();
      if (session.talk) this.voice.end(session.talk);
      this.level = 0;
    }
    await this.voice.settled();
    if (this.phase === 'finishing') this.phase = this.rest();
    if (this.phase === 'off') this.behind = 0;
  }

  // Resolves when what was said before the microphone was muted or stopped is durable.
  settled(): Promise<void> {
    return this.voice.settled();
  }

  // Continues with `callDevice` after it has changed.
  reopen(): void {
    if (!this.session) return;
    void this.stop();
    void this.start(this.question);
  }

  // The system can put another device behind its default microphone, even while that is open.
  devicesChanged(): void {
    this.isNewMicrophone = true;
    if (this.session) this.begin(this.session);
  }

  // While muted nothing is taken, and so nothing is sent or kept.
  mute(on: boolean): void {
    if (on === this.muted) return;
    this.muted = on;
    this.level = 0;
    const session = this.session;
    if (!session) return;
    session.microphone?.mute(on);
    this.begin(session);
  }

  // Another question: what was wrong with the words before is no news.
  forgive(): void {
    this.advice = '';
  }

  // For when the page or the room is left: the microphone closes at once.
  leave(): void {
    this.turn += 1;
    this.up?.abort();
    clearTimeout(this.patience);
    this.session?.microphone?.close();
    this.session = null;
    this.voice.forget();
    this.phase = 'off';
    [this.level, this.behind, this.advice, this.gone] = [0, 0, '', false];
  }

  // A stretch of speech for each question and between two mutes, so that each has a clock of its own.
  private begin(session: Session): void {
    if (session.talk) this.voice.end(session.talk);
    session.talk = this.muted ? null : this.voice.begin(this.question, this.isNewMicrophone);
    if (session.talk) this.isNewMicrophone = false;
  }

  private take(session: Session, pcm: Pcm, level: number): void {
    if (!session.talk || this.muted) return;
    if (session === this.session) this.level = Math.max(level, this.level * FALL);
    this.onsound(pcm, level, session.talk);
    if (!this.voice.add(session.talk, pcm)) this.end(s.full);
  }

  // Ends the listening for a reason that the person must know.
  private end(fault: string): void {
    if (!this.session) return;
    this.fault = fault;
    void this.stop();
  }

  private refused(detail: string): void {
    this.missed = true;
    this.end(detail);
    this.fault = detail;
    void this.look();
  }

  private rest(): Phase {
    return this.voice.busy ? 'finishing' : 'off';
  }

  private follow(open: boolean): void {
    clearTimeout(this.patience);
    if (open) {
      this.gone = false;
      if (!this.available) void this.look();
    } else this.patience = setTimeout(() => (this.gone = true), PATIENCE_MS);
  }

  // Asks the server whether it can transcribe.
  async look(): Promise<void> {
    // Without an answer it is asked again when the connection is back.
    const told = await api.speech().catch(() => null);
    if (!told) return;
    this.why = told.available ? noMicrophone() : '';
    this.available = told.available && this.why === '';
  }
}
