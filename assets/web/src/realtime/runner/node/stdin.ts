// The ways to read standard input: `process.stdin`, `readline`, `fs` and `prompt`.
import { adviceText } from '../outputText.ts';
import { EventEmitter } from './events.ts';
import { host } from './host.ts';
import { timers, type Callback } from './timers.ts';

/** The unread lines with their line feeds, the next one last. */
let unread: string[] | undefined;
const lines = () => (unread ??= (host('readInput').match(/[^\n]*\n|[^\n]+/g) ?? []).reverse());
const readLine = () => lines().pop()?.replace(/\n$/, '');
const readAll = () => lines().splice(0).reverse().join('');

class Stdin extends EventEmitter {
  readonly fd = 0;
  // The input is always text, and flows once it has a listener.
  readonly setEncoding = () => this;
  readonly resume = () => this;
  readonly pause = () => this;

  override on(name: string, listener: Callback): this {
    this.#start(name);
    return super.on(name, listener);
  }

  override once(name: string, listener: Callback): this {
    this.#start(name);
    return super.once(name, listener);
  }

  #start(name: string): void {
    if (name !== 'data' || this.listenerCount(name) > 0) return;
    timers.setImmediate(() => {
      const text = readAll();
      if (text) this.emit('data', text);
      this.emit('end');
      this.emit('close');
    });
  }

  async *[Symbol.asyncIterator]() {
    yield readAll();
  }
}

class Interface extends EventEmitter {
  #isClosed = false;
  #prompt: string;
  #answer: Callback | undefined;
  readonly #hasOutput: boolean;

  constructor({ output, prompt = '> ' }: { output?: unknown; prompt?: string }) {
    super();
    this.#hasOutput = Boolean(output);
    this.#prompt = prompt;
    this.#readSoon();
  }

  /** One line in each turn, as if it were typed, so that the next question can be asked first. */
  #readSoon(): void {
    timers.setImmediate(() => {
      const answer = this.#answer;
      const isWanted = answer || this.listenerCount('line') > 0 || unread?.length === 0;
      if (this.#isClosed || !isWanted) return;
      const line = readLine();
      if (line === undefined) return this.close();
      this.#answer = undefined;
      if (answer) answer(line);
      else this.emit('line', line);
      this.#readSoon();
    });
  }

  question(query: string, answer?: Callback): Promise<unknown> {
    if (this.#hasOutput) host('write', query);
    this.#readSoon();
    return new Promise((resolve) => (this.#answer = answer ?? resolve));
  }

  setPrompt(prompt: string): void {
    this.#prompt = prompt;
  }

  prompt(): void {
    if (this.#hasOutput) host('write', this.#prompt);
  }

  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.emit('close');
  }

  async *[Symbol.asyncIterator]() {
    while (!this.#isClosed && lines().length > 0) yield readLine();
    this.close();
  }
}

export const stdin = new Stdin();

export const readline = {
  createInterface: (options: object, output?: unknown) => new Interface({ output, ...options }),
};

export function readFileSync(file: unknown): string {
  if (file !== 0 && file !== '/dev/stdin') throw new Error(adviceText.noFiles);
  return readAll();
}

export function prompt(query = ''): string | null {
  host('write', query);
  return readLine() ?? null;
}
