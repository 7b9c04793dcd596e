// Runs JavaScript and TypeScript in QuickJS. Handles are not freed: a worker runs only one job.
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core';
import { transform } from 'sucrase';
import { runnerText as t } from '../../strings/runner.ts';
import type { Engine, Job } from '../protocol.ts';
import { Checks, isStackOverflow } from './checks.ts';
import { installGlobals } from './globals.ts';
import { clone, inspect, isSame } from './values.ts';

/** QuickJS's flag for a script that may use `await` at its top level. */
const ASYNC_SCRIPT = 1 << 7;
const STACK_FRAMES_MAX = 8;
/** A frame of a stack trace in one of the person's files, with its line number. */
const OWN_FRAME = /\b((?:main|tests)\.[jt]s):(\d+)(?::\d+)?/;

/** An error of the program, with the text to print. */
class ProgramError extends Error {}

type Result = { value: QuickJSHandle; error?: undefined } | { error: QuickJSHandle };

export function javascriptEngine(quickjs: QuickJSWASMModule): Engine {
  return async (job, write) => {
    const checks = new Checks(write);
    try {
      await new Program(quickjs.newContext(), checks, job).run();
      return checks.outcome('ok', job.tests);
    } catch (error) {
      const isTooDeep = isStackOverflow(error) || /InternalError: stack overflow/.test(`${error}`);
      if (!isTooDeep && !(error instanceof ProgramError)) throw error;
      const message = isTooDeep ? `RangeError: ${t.tooDeep}` : (error as Error).message;
      if (/^InternalError: (out of memory|string too long)/.test(message)) {
        return { status: 'out_of_memory' };
      }
      checks.endLine();
      checks.write(`${message}\n${explanation(message, job.code)}`);
      return checks.outcome('error', job.tests);
    }
  };
}

/** Says why code that would work elsewhere does not work here. */
function explanation(message: string, code: string): string {
  if (/'?(fetch|XMLHttpRequest|WebSocket|EventSource)'? is not defined/.test(message)) {
    return `${t.noNetwork}\n`;
  }
  const isImport = message.startsWith('SyntaxError') && /^\s*import\s/m.test(code);
  return isImport || /could not load module/.test(message) ? `${t.noModules}\n` : '';
}

class Program {
  readonly #vm: QuickJSContext;
  readonly #checks: Checks;
  readonly #job: Job;
  /** What `installGlobals` returned. */
  readonly #helpers: QuickJSHandle;

  constructor(vm: QuickJSContext, checks: Checks, job: Job) {
    this.#vm = vm;
    this.#checks = checks;
    this.#job = job;
    const host = vm.newObject();
    const provide = (name: string, action: (...values: never[]) => void) => {
      const call = (...handles: QuickJSHandle[]) =>
        action(...handles.map((handle) => vm.dump(handle) as never));
      vm.setProp(host, name, vm.newFunction(name, call));
    };
    provide('write', checks.write);
    provide('record', (passed: boolean, name: string, stack: string, got: string, want: string) =>
      checks.recordCall(passed, name, this.#sourceLine(stack), got, want),
    );
    vm.setProp(host, 'noModules', vm.newString(t.noModules));
    const values = `{ inspect: ${inspect}, isSame: ${isSame}, clone: ${clone} }`;
    const install = vm.evalCode(`(host) => (${installGlobals})(host, ${values})`, 'runner', 0);
    this.#helpers = vm.unwrapResult(vm.callFunction(vm.unwrapResult(install), vm.undefined, host));
  }

  async run(): Promise<void> {
    const vm = this.#vm;
    const { code, tests, language } = this.#job;
    const extension = language === 'typescript' ? 'ts' : 'js';
    const main = `main.${extension}`;
    const script = this.#unwrap(vm.evalCode(compiled(code, main), main, ASYNC_SCRIPT));
    const completion = await this.#settle(script);
    // QuickJS ignores unhandled rejections. This reports that of a final call such as `main()`.
    const last = vm.getPromiseState(vm.getProp(completion, 'value'));
    if (last.type === 'rejected') this.#unwrap(last);
    if (!tests) return;

    this.#checks.beginTests();
    const file = `tests.${extension}`;
    // `check` is a parameter, because the person may have a function of that name.
    const source = `async (check) => {${compiled(tests, file)}\n}`;
    const body = this.#unwrap(vm.evalCode(source, file, 0));
    const check = vm.getProp(this.#helpers, 'check');
    await this.#settle(this.#unwrap(vm.callFunction(body, vm.undefined, check)));
  }

  /** Runs promise jobs and timers until none is left, and returns the promise's value. */
  async #settle(promise: QuickJSHandle): Promise<QuickJSHandle> {
    for (;;) {
      const jobs = this.#vm.runtime.executePendingJobs();
      if (jobs.error) this.#unwrap(jobs);
      const state = this.#vm.getPromiseState(promise);
      if (state.type === 'rejected') this.#unwrap(state);
      const delay = this.#vm.getNumber(this.#unwrap(this.#call('nextDelay')));
      if (delay < 0 && state.type === 'fulfilled') return state.value;
      if (delay < 0) throw new ProgramError(t.neverSettled);
      if (delay > 0) await new Promise((resolve) => setTimeout(resolve, delay));
      this.#unwrap(this.#call('fireTimer'));
    }
  }

  #call(helper: keyof ReturnType<typeof installGlobals>, ...parameters: QuickJSHandle[]): Result {
    const vm = this.#vm;
    return vm.callFunction(vm.getProp(this.#helpers, helper), vm.undefined, ...parameters);
  }

  #unwrap(result: Result): QuickJSHandle {
    if (!result.error) return result.value;
    const described = this.#call('describe', result.error);
    if (described.error) throw new ProgramError(String(this.#vm.dump(result.error)));
    const lines = this.#vm.getString(described.value).trimEnd().split('\n');
    const message = lines.filter((line) => !/^\s+at /.test(line));
    const frames = lines.filter((line) => /^\s+at /.test(line) && OWN_FRAME.test(line));
    throw new ProgramError([...message, ...frames.slice(0, STACK_FRAMES_MAX).map(tidy)].join('\n'));
  }

  /** The innermost line of the person's files in a stack trace. */
  #sourceLine(stack: string): string {
    const [, file = '', line] = OWN_FRAME.exec(stack) ?? [];
    const source = file.startsWith('main') ? this.#job.code : this.#job.tests;
    return source?.split('\n')[Number(line) - 1] ?? '';
  }
}

/** Drops the column, which is wrong once types are removed, and QuickJS's placeholder names. */
function tidy(frame: string): string {
  return frame.replace(OWN_FRAME, '$1:$2').replace(/<(?:eval|anonymous)> \((.*)\)/, '$1');
}

/** Removes the types of TypeScript, and keeps every line in its place. */
function compiled(source: string, file: string): string {
  if (!file.endsWith('.ts')) return source;
  try {
    return transform(source, { transforms: ['typescript', 'imports'], disableESTransforms: true })
      .code;
  } catch (error) {
    const { message, loc } = error as Error & { loc?: { line: number } };
    const place = loc ? `\n    at ${file}:${loc.line}` : '';
    throw new ProgramError(`SyntaxError: ${message.replace(/ \(\d+:\d+\)$/, '')}${place}`);
  }
}
