// Runs Python through `harness.py`.
import type { PyodideAPI } from 'pyodide';
import { runnerText as t } from '../../strings/runner.ts';
import type { Engine, RunStatus } from '../protocol.ts';
import { Checks, isStackOverflow } from './checks.ts';

/** Files are kept outside the interpreter's memory, so they need a limit of their own. */
const FILE_BYTES_MAX = 32 * 2 ** 20;
const STDERR = 2;

/** When it crashes, Pyodide prints a hundred frames after this line. */
const CRASH_DUMP = 'Stack (most recent call first):';

export function pythonEngine(pyodide: PyodideAPI, harness: string): Engine {
  const globals = pyodide.toPy({ __name__: 'harness' });
  pyodide.runPython(harness, { globals, filename: 'harness.py' });
  const run: (...parameters: unknown[]) => RunStatus = globals.get('run');
  pyodide.setStdin({ stdin: () => null });
  limitFiles(pyodide);

  return ({ code, tests }, write) => {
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
    try {
      // The call is synchronous, because an asynchronous one never returns after a crash.
      const record = checks.recordCall.bind(checks);
      return checks.outcome(run(code, tests ?? '', () => checks.beginTests(), record), tests);
    } catch (error) {
      if (!isStackOverflow(error)) throw error;
      checks.endLine();
      checks.write(`RecursionError: ${t.tooDeep}\n`);
      return checks.outcome('error', tests);
    }
  };
}

function limitFiles({ FS, ERRNO_CODES }: PyodideAPI): void {
  const { write } = FS;
  let bytes = 0;
  FS.write = (...parameters: Parameters<typeof write>) => {
    const [{ fd }, , , length] = parameters;
    if ((fd ?? 0) > STDERR) bytes += length;
    if (bytes > FILE_BYTES_MAX) throw new FS.ErrnoError(ERRNO_CODES['ENOSPC'] ?? 0);
    return write(...parameters);
  };
}
