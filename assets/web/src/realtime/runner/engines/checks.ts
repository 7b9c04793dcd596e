// Counts and prints the results of example tests, the same way in every language.
import { runnerText as t } from '../outputText.ts';
import type { Outcome, RunStatus, Write } from '../protocol.ts';

const VALUE_LENGTH_MAX = 300;

export class Checks {
  #passed = 0;
  #total = 0;
  #isTesting = false;
  #lastWritten = '';
  readonly #write: Write;

  constructor(write: Write) {
    this.#write = write;
  }

  /** Writes the program's output. */
  readonly write: Write = (text) => {
    this.#lastWritten = text || this.#lastWritten;
    this.#write(text);
  };

  /** Ends an unfinished line of output. */
  endLine(): void {
    if (this.#lastWritten && !this.#lastWritten.endsWith('\n')) this.write('\n');
  }

  /** Writes a message that starts on a line of its own. */
  writeLines(text: string): void {
    this.endLine();
    this.write(text);
  }

  /** Starts to count. Checks in the person's own code are only printed. */
  beginTests(): void {
    this.endLine();
    if (this.#lastWritten) this.write('\n');
    this.#isTesting = true;
  }

  record(hasPassed: boolean, name: string, detail: string): void {
    if (this.#isTesting) {
      this.#total += 1;
      if (hasPassed) this.#passed += 1;
    }
    this.endLine();
    this.write(`${hasPassed ? '✓' : '✗'} ${name || t.test(Math.max(this.#total, 1))}\n`);
    if (!hasPassed) this.write(`${detail.trimEnd().replace(/^/gm, '    ')}\n`);
  }

  /** Records a call of `check`. Without a name, it is named after the expression that it tests. */
  recordCall(hasPassed: boolean, name: string, line: string, actual: string, expected: string) {
    const detail = t.expected(shortened(expected), shortened(actual));
    this.record(hasPassed, name || firstArgument(line), detail);
  }

  /** Tests that an error kept from running count as failed. */
  outcome(status: RunStatus, tests: string | undefined): Outcome {
    if (!tests || status === 'out_of_memory') return { status };
    const written = status === 'ok' ? 0 : (tests.match(/^check\(/gm)?.length ?? 0);
    const total = Math.max(this.#total, written);
    return total > 0 ? { status, tests: { passed: this.#passed, total } } : { status };
  }
}

function shortened(value: string): string {
  return value.length > VALUE_LENGTH_MAX ? `${value.slice(0, VALUE_LENGTH_MAX)}…` : value;
}

/** The source of the first argument of `check`, if it is all on this line. */
function firstArgument(line: string): string {
  const rest = /\bcheck\((.*)/.exec(line)?.[1] ?? '';
  let depth = 0;
  for (const token of rest.matchAll(/(["'`])(?:\\.|(?!\1).)*\1|[()[\]{},]/g)) {
    if (token[0] === ',' && depth === 0) return rest.slice(0, token.index).trim();
    if ('([{'.includes(token[0])) depth += 1;
    if (')]}'.includes(token[0])) depth -= 1;
  }
  return '';
}

/** Whether the browser's own stack overflowed. Firefox calls that an InternalError. */
export function isStackOverflow(error: unknown): boolean {
  return /call stack size|too much recursion/i.test(String(error));
}
