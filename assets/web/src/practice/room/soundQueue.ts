// Fetches spoken sentences one at a time, those that are awaited before those that are prepared,
// and keeps the latest in memory.

// A WAV file, or why there is none. The voice cannot say `unsupported` text, such as German.
export type Sound = ArrayBuffer | 'unsupported' | 'failed';

// About 12 MB: the fixed phrases and the questions of a long interview.
const KEPT_MAX = 80;
// A new question prepares the next one just before it is read itself, and must not wait for that.
const PREPARE_AFTER_MS = 100;

interface Entry {
  sound: Promise<Sound>;
  settle: (sound: Sound) => void;
  hasArrived?: boolean;
}

export class SoundQueue {
  private readonly fetch: (sentence: string) => Promise<Sound>;
  // The least recently used first.
  private entries = new Map<string, Entry>();
  private waiting: string[] = [];
  private isFetching = false;

  constructor(fetch: (sentence: string) => Promise<Sound>) {
    this.fetch = fetch;
  }

  prepare(sentences: readonly string[]): void {
    for (const sentence of sentences) this.entryOf(sentence);
    setTimeout(() => void this.work(), PREPARE_AFTER_MS);
  }

  has(sentence: string): boolean {
    return this.entries.get(sentence)?.hasArrived ?? false;
  }

  get(sentences: readonly string[]): Promise<Sound>[] {
    const sounds = sentences.map((sentence) => this.entryOf(sentence).sound);
    const urgent = new Set(sentences.filter((sentence) => this.waiting.includes(sentence)));
    this.waiting = [...urgent, ...this.waiting.filter((sentence) => !urgent.has(sentence))];
    void this.work();
    return sounds;
  }

  clear(): void {
    for (const sentence of this.entries.keys()) this.drop(sentence);
  }

  private entryOf(sentence: string): Entry {
    let entry = this.entries.get(sentence);
    if (!entry) {
      let settle: Entry['settle'] = () => undefined;
      const sound = new Promise<Sound>((resolve) => (settle = resolve));
      entry = { sound, settle };
      this.waiting.push(sentence);
    }
    this.entries.delete(sentence);
    this.entries.set(sentence, entry);

    const [oldest] = this.entries.keys();
    if (oldest !== undefined && this.entries.size > KEPT_MAX) this.drop(oldest);
    return entry;
  }

  private drop(sentence: string): void {
    this.entries.get(sentence)?.settle('failed');
    this.entries.delete(sentence);
    this.waiting = this.waiting.filter((other) => other !== sentence);
  }

  private async work(): Promise<void> {
    if (this.isFetching) return;
    this.isFetching = true;
    for (let next = this.waiting.shift(); next !== undefined; next = this.waiting.shift()) {
      const entry = this.entries.get(next);
      const sound = await this.fetch(next);
      if (entry) entry.hasArrived = true;
      entry?.settle(sound);
      if (sound !== 'failed') continue;
      // A failure is not kept, and a server that has failed is not asked for the rest now.
      for (const sentence of [next, ...this.waiting]) this.drop(sentence);
    }
    this.isFetching = false;
  }
}
