// Which of the words and audio that were heard for one question belong to its answer.
import type { Id, TimedWord } from '../../api/types.ts';
import { RATE } from '../../speech/kept.ts';
import type { Said } from '../../speech/measure.ts';
import type { Talk } from '../../speech/voice.ts';
import { echoIn, type Utterance } from './echo.ts';
import { recordings } from '../../realtime/speech/recordings.ts';
import { locate, timedWords, without } from './omissions.ts';
import { deviceStore } from '../../lib/storage.ts';
import { omittedKey } from './storageKeys.ts';

export const textOf = (words: readonly TimedWord[]): string =>
  words.map(([word]) => word).join(' ');

const middleOf = ({ from_s, to_s }: Said): number => (from_s + to_s) / 2;

export class Take {
  // The seconds of audio so far. All times of a take are on this clock.
  now = 0;
  readonly question: Id;
  readonly utterances: Utterance[] = [];
  // The transcriber's own clock starts again with each stream.
  private readonly streams = new Map<string, { talk: Talk; from: number }>();
  private omitted: readonly number[];
  private readonly key: string;
  private readonly heard: () => Said[];

  constructor(interview: Id, question: Id, heard: () => Said[]) {
    this.key = omittedKey(interview);
    this.question = question;
    this.heard = heard;
    const [storedFor, ...numbers] = deviceStore.read(this.key).split(' ');
    this.omitted = storedFor === question ? numbers.map(Number) : [];
  }

  get said(): Said[] {
    return this.omitted.length > 0 ? without(this.heard(), this.omitted) : this.heard();
  }

  // How far there is text, final or not.
  get transcribedTo(): number {
    const ends = [...this.streams.values()].map(
      ({ talk, from }) => from + (talk.guesses.at(-1)?.to_s ?? talk.heard_s),
    );
    return Math.max(0, ...ends);
  }

  add(talk: Talk, samples: number): void {
    if (!this.streams.has(talk.id)) this.streams.set(talk.id, { talk, from: this.now });
    this.now += samples / RATE;
  }

  // The person's final words that are not omitted.
  words(): TimedWord[] {
    const gone = new Set(this.omitted);
    return this.allWords().filter((_, number) => !gone.has(number));
  }

  // The person's words in the transcriber's partial text.
  partialWords(partial: string): TimedWord[] {
    return [...this.streams].flatMap(([listen, { talk }]) =>
      talk.guesses
        .filter(({ text }) => partial.includes(text))
        .flatMap((guess) => {
          const words = this.timed({ ...guess, listen, words: [] });
          const echo = this.echo(words);
          return words.filter((_, at) => !echo.includes(at));
        }),
    );
  }

  // Omits the interviewer's words from a passage that was just heard, and returns the rest.
  withoutEcho(passage: Said): string {
    const words = this.timed(passage);
    const echo = this.echo(words);
    if (echo.length === 0) return passage.text;

    const all = this.heard();
    const index = all.findLastIndex(
      ({ listen, from_s }) => listen === passage.listen && from_s < middleOf(passage),
    );
    const offset = all.slice(0, index).flatMap(timedWords).length;
    this.omitWords(echo.map((at) => offset + at));
    return textOf(words.filter((_, at) => !echo.includes(at)));
  }

  // Returns the number of the text's last word, if it was spoken.
  omit(text: string): number | undefined {
    const numbers = locate(this.heard(), this.omitted, text);
    this.omitWords(numbers);
    return numbers.at(-1);
  }

  // Omits a text, and returns how to undo that.
  setAside(text: string): () => void {
    const numbers = locate(this.heard(), this.omitted, text);
    const restoreAudio = this.omitWords(numbers);
    return () => {
      this.store(this.omitted.filter((one) => !numbers.includes(one)));
      restoreAudio?.();
    };
  }

  // Omits everything so far, or up to the word with this number. Returns how to undo that.
  omitAll(last?: number): () => void {
    const numbers = [...this.allWords().keys()];
    const added = numbers.filter((one) => one <= (last ?? one) && !this.omitted.includes(one));
    this.store([...this.omitted, ...added]);
    const restoreAudio = this.cutAudio(last);
    return () => {
      this.store(this.omitted.filter((one) => !added.includes(one)));
      restoreAudio();
    };
  }

  // Returns how to restore the audio, if any was cut.
  private omitWords(numbers: readonly number[]): (() => void) | null {
    this.store([...this.omitted, ...numbers]);

    // The recording begins with the answer.
    const last = Math.max(...numbers);
    return this.omitted.length === last + 1 ? this.cutAudio(last) : null;
  }

  private cutAudio(last = -1): () => void {
    const end = this.allWords().at(last)?.[2] ?? 0;
    return recordings.keepLast(this.question, this.now - end);
  }

  private echo(words: readonly TimedWord[]): number[] {
    return [...new Set(this.utterances.flatMap((utterance) => echoIn(words, utterance)))];
  }

  private allWords(): TimedWord[] {
    return this.heard().flatMap((passage) => this.timed(passage));
  }

  // Words from before a reload are infinitely old.
  private timed(passage: Said): TimedWord[] {
    const from = this.streams.get(passage.listen)?.from ?? -Infinity;
    return timedWords(passage).map(([word, start, end]) => [word, from + start, from + end]);
  }

  private store(omitted: readonly number[]): void {
    this.omitted = omitted;
    deviceStore.write(this.key, [this.question, ...omitted].join(' '));
  }
}
