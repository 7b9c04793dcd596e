// Runs Python through the modules in `python/`.
import type { PyodideAPI } from 'pyodide';
import { adviceText, runnerText as t } from '../outputText.ts';
import type { Engine, RunStatus } from '../protocol.ts';
import { adviceFor } from './advice.ts';
import { Checks, isStackOverflow } from './checks.ts';
import { zonePeriods } from './zones.ts';

/** Files are kept outside the interpreter's memory, so they need a limit of their own. */
const FILE_BYTES_MAX = 32 * 2 ** 20;

/** When it crashes, Pyodide prints a hundred frames after this line. */
const CRASH_DUMP = 'Stack (most recent call first):';

/** `modules` has the source of each file in `python/`. */
export function pythonEngine(pyodide: PyodideAPI, modules: Record<string, string>): Engine {
  const folder = pyodide.runPython('import site; site.getsitepackages()[0]');
  for (const [name, source] of Object.entries(modules)) {
    pyodide.FS.writeFile(`${folder}/${name}`, source);
  }
  const harness = pyodide.pyimport('pad_harness');
  const run: (...parameters: unknown[]) => RunStatus = harness.run;
  const zones = Intl.supportedValuesOf('timeZone').join(' ');
  harness.install((zone: string) => JSON.stringify(zonePeriods(zone)), zones);
  limitFiles(pyodide);

  return (job, write) => {
    const { code, tests } = job;
    const checks = new Checks(write);
    const decoder = new TextDecoder();
    let hasCrashed = false;
    const stream = {
      write(bytes: Uint8Array) {
        const text = decoder.decode(bytes, { stream: true });
        hasCrashed ||= text.startsWith(CRASH_DUMP);
        if (!hasCrashed) checks.write(text);
        return bytes.length;
      },
    };
    pyodide.setStdout(stream);
    pyodide.setStderr(stream);
    const input = provideInput(pyodide, job.input ?? '');
    let advice = '';
    const fail = (traceback: string) => {
      advice = adviceFor(job, traceback);
      checks.writeLines(traceback + advice);
    };
    const reports = [checks.beginTests, checks.record, checks.recordCall];
    try {
      // The call is synchronous, because an asynchronous one never returns after a crash.
      const status = run(code, tests ?? '', ...reports.map((one) => one.bind(checks)), fail);
      if (input.wasRead && !job.input && !advice) checks.writeLines(`${adviceText.inputEnded}\n`);
      return checks.outcome(status, tests);
    } catch (error) {
      if (!isStackOverflow(error)) throw error;
      checks.writeLines(`RecursionError: ${t.tooDeep}\n`);
      return checks.outcome('error', tests);
    }
  };
}

function provideInput(pyodide: PyodideAPI, text: string): { wasRead: boolean } {
  const state = { wasRead: false };
  let unread = new TextEncoder().encode(text);
  pyodide.setStdin({
    read(buffer: Uint8Array) {
      const piece = unread.subarray(0, buffer.length);
      buffer.set(piece);
      unread = unread.subarray(piece.length);
      state.wasRead = true;
      return piece.length;
    },
  });
  return state;
}

function limitFiles({ FS, ERRNO_CODES }: PyodideAPI): void {
  const { write } = FS;
  const truncate = Reflect.get(FS, 'doTruncate');
  let bytes = 0;
  const grow = (node: object, size: number) => {
    const added = Math.max(size - (Reflect.get(node, 'usedBytes') ?? Infinity), 0);
    if (bytes + added > FILE_BYTES_MAX) throw new FS.ErrnoError(ERRNO_CODES['ENOSPC'] ?? 0);
    bytes += added;
  };
  FS.write = (...parameters: Parameters<typeof write>) => {
    const [stream, , , length, position] = parameters;
    grow(Reflect.get(stream, 'node'), (position ?? stream.position) + length);
    return write(...parameters);
  };
  Reflect.set(FS, 'doTruncate', (stream: unknown, node: object, size: number) => {
    grow(node, size);
    truncate(stream, node, size);
  });
}
