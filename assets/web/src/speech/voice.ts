// What somebody says on its way to the server: sent in order, kept until its words are durable, and sent
// again from there after a lost connection. It knows no microphone and no page.
import { freshId } from '../api/id.ts';
import type { Id, ServerFrame, TimedWord } from '../api/types.ts';
import { explainFrame } from '../lib/frameErrors.ts';
import type { Speaker, SpeechLine } from '../room/world.ts';
import { type Guess, guessed, settled } from './guesses.ts';
import { Kept, KEPT_MAX, type Pcm, RATE } from './kept.ts';

// A second of sound is as much as one frame takes.
const PIECE = RATE;
// What was kept goes out faster than it was said, and leaves the room's other frames their turn.
const PACE_MS = 60;
// With this much on its way that nobody has read yet, no more is sent than is being said: it is kept
// better here than on a server that cannot keep up.
const AHEAD = 120 * RATE;
const WAIT_MS = 1_000;

// One stretch of speech, with a clock that begins at zero.
export interface Talk {
  readonly id: string;
  readonly question_id: Id | null;
  // The server must then forget how loud the speaker was.
  readonly isNewMicrophone: boolean;
  readonly kept: Kept;
  // How far its words are durable: the server's own figure, which goes back to it unchanged.
  heard_s: number;
  // Up to which sample the present connection has it.
  sent: number;
  // What was said of it over the present connection; sound is taken only once that is acknowledged.
  told: 'nothing' | 'listen' | 'taken' | 'hush';
  over: boolean;
  guesses: readonly Guess[];
}

interface Listeners {
  heard(heard: {
    listen: string;
    text: string;
    words: TimedWord[];
    from_s: number;
    to_s: number;
    question_id: Id | null;
  }): void;
  // All words that may still change.
  partial(text: string): void;
  hearing(behind_s: number, advice: string, trouble?: string): void;
  refused(detail: string): void;
  line(open: boolean): void;
  // The room takes nothing any more.
  ended(): void;
  later(ms: number, act: () => void): void;
}

export class Voice implements Speaker {
  private talks: readonly Talk[] = [];
  private open = false;
  private resting = false;
  private waiting: { talks: readonly Talk[]; done: () => void }[] = [];
  private readonly to: SpeechLine;
  private readonly on: Listeners;

  constructor(line: SpeechLine, listeners: Listeners) {
    this.to = line;
    this.on = listeners;
    line.attend(this);
  }

  // Whether something was said whose words are not durable yet.
  get busy(): boolean {
    return this.talks.length > 0;
  }

  begin(question_id: Id | null, isNewMicrophone = false): Talk {
    const talk: Talk = {
      id: freshId(),
      question_id,
      isNewMicrophone,
      kept: new Kept(),
      heard_s: 0,
      sent: 0,
      told: 'nothing',
      over: false,
      guesses: [],
    };
    this.talks = [...this.talks, talk];
    this.go();
    return talk;
  }

  // False when there is no room for more: then nothing of it is kept.
  add(talk: Talk, pcm: Pcm): boolean {
    // The server wants none of it, and has said so.
    if (!this.talks.includes(talk)) return true;
    const all = this.talks.reduce((sum, one) => sum + one.kept.length, 0);
    if (all + pcm.length > KEPT_MAX) return false;
    talk.kept.push(pcm);
    this.go();
    return true;
  }

  end(talk: Talk): void {
    talk.over = true;
    this.go();
  }

  // Resolves when all that was said until now is durable, or nobody wants it any more.
  settled(): Promise<void> {
    const talks = this.talks;
    if (talks.length === 0) return Promise.resolve();
    return new Promise((done) => this.waiting.push({ talks, done }));
  }

  forget(): void {
    for (const talk of this.talks) this.close(talk);
  }

  opened(): void {
    this.open = true;
    for (const talk of this.talks) [talk.told, talk.sent] = ['nothing', talk.kept.begin];
    this.on.line(true);
    this.go();
  }

  lost(): void {
    this.open = false;
    this.on.line(false);
  }

  ended(): void {
    this.forget();
    this.on.ended();
  }

  // Whether a frame of the server was meant for this.
  take(frame: ServerFrame): boolean {
    if (!('id' in frame)) return false;
    const talk = this.talks.find((one) => one.id === frame.id);
    switch (frame.type) {
      case 'ack':
        if (talk?.told === 'listen') talk.told = 'taken';
        break;
      case 'refused':
        if (talk) this.refused(talk, frame);
        break;
      case 'heard':
        if (talk) this.heard(talk, frame);
        return true;
      case 'hearing':
        if (talk) this.on.hearing(frame.behind_s, frame.advice ?? '', frame.trouble);
        return true;
      case 'hushed':
        if (talk) this.close(talk);
        return true;
      default:
        return false;
    }
    this.go();
    return talk !== undefined;
  }

  private heard(talk: Talk, frame: ServerFrame & { type: 'heard' }): void {
    const { text, from_s, to_s, words = [] } = frame;
    if (!frame.final) talk.guesses = guessed(talk.guesses, { text, from_s, to_s });
    // After a lost connection the server may say once more what was heard before.
    else if (to_s > talk.heard_s) {
      talk.heard_s = to_s;
      talk.kept.drop(Math.round(to_s * RATE));
      talk.sent = Math.max(talk.sent, talk.kept.begin);
      talk.guesses = settled(talk.guesses, to_s);
      const { id: listen, question_id } = talk;
      if (text !== '') this.on.heard({ listen, text, words, from_s, to_s, question_id });
    }
    this.guess();
  }

  private refused(talk: Talk, frame: ServerFrame & { type: 'refused' }): void {
    if (frame.code !== 'rate.limited' && frame.code !== 'cluster.no_leader') {
      this.close(talk);
      return this.on.refused(explainFrame(frame.code, 'listen'));
    }
    // Only a not now: it is said again after a while.
    talk.told = 'nothing';
    this.pause(frame.retry_after_ms ?? WAIT_MS);
  }

  private close(talk: Talk): void {
    this.talks = this.talks.filter((one) => one !== talk);
    this.guess();
    const isDone = (wait: { talks: readonly Talk[] }): boolean =>
      !wait.talks.some((one) => this.talks.includes(one));
    const done = this.waiting.filter(isDone);
    this.waiting = this.waiting.filter((wait) => !isDone(wait));
    for (const wait of done) wait.done();
    this.go();
  }

  private guess(): void {
    const all = this.talks.flatMap((talk) => talk.guesses.map((one) => one.text));
    this.on.partial(all.filter((text) => text !== '').join(' '));
  }

  // Does what is next: one listening after the other, each with `listen`, its sound and `hush`.
  private go(): void {
    if (!this.open || this.resting) return;
    const talk = this.talks.find((one) => one.told !== 'hush');
    if (!talk || talk.told === 'listen') return;
    if (talk.told === 'nothing') {
      talk.told = 'listen';
      // The server begins anew too, and tells again what is wrong.
      this.on.hearing(0, '');
      return this.to.listen(talk.id, talk.question_id, talk.heard_s, talk.isNewMicrophone);
    }
    const isAhead = talk.sent - talk.kept.begin > AHEAD;
    const piece = talk.kept.after(talk.sent, isAhead ? (RATE * PACE_MS) / 1000 : PIECE);
    if (piece) {
      if (this.to.sound(piece)) talk.sent += piece.length;
      this.pause(PACE_MS);
    } else if (talk.over) {
      talk.told = 'hush';
      this.to.hush(talk.id);
      this.go();
    }
  }

  private pause(ms: number): void {
    this.resting = true;
    this.on.later(ms, () => {
      this.resting = false;
      this.go();
    });
  }
}
