// Runs JavaScript and TypeScript in QuickJS. Handles are not freed: a worker runs only one job.
import type { QuickJSContext, QuickJSHandle, QuickJSWASMModule } from 'quickjs-emscripten-core';
import { adviceText, runnerText as t } from '../outputText.ts';
import type { Host } from '../node/host.ts';
import type * as node from '../node/main.ts';
import { OWN_FRAME } from '../node/stack.ts';
import type { Engine, Job, RunStatus } from '../protocol.ts';
import { adviceFor } from './advice.ts';
import { browserServices } from './browserServices.ts';
import { Checks, isStackOverflow } from './checks.ts';
import { compile, ProgramError } from './compile.ts';

/** QuickJS's flag for a script that may use `await` at its top level. */
const ASYNC_SCRIPT = 1 << 7;

/** People define their own `Map` or `Set`, which must not replace those that `node/` uses. */
const BUILT_INS = 'Map, Set, WeakMap, WeakSet, Array, Date, JSON';

type Result = { value: QuickJSHandle; error?: undefined } | { error: QuickJSHandle };

/** `nodeApi` is the bundle of `node/main.ts`. */
export function javascriptEngine(quickjs: QuickJSWASMModule, nodeApi: string): Engine {
  return async (job, write) => {
    const checks = new Checks(write);
    const program = new Program(quickjs.newContext(), nodeApi, checks, job);
    try {
      return checks.outcome(await program.run(), job.tests);
    } catch (error) {
      const isTooDeep = isStackOverflow(error) || /InternalError: stack overflow/.test(`${error}`);
      if (!isTooDeep && !(error instanceof ProgramError)) throw error;
      const message = isTooDeep ? `RangeError: ${t.tooDeep}` : (error as Error).message;
      if (/^InternalError: (out of memory|string too long)/.test(message)) {
        return { status: 'out_of_memory' };
      }
      checks.writeLines(`${message}\n${adviceFor(job, message)}`);
      return checks.outcome('error', job.tests);
    } finally {
      if (program.hasReadInput && !job.input) checks.writeLines(`${adviceText.inputEnded}\n`);
    }
  };
}

class Program {
  hasReadInput = false;
  readonly #vm: QuickJSContext;
  readonly #checks: Checks;
  readonly #job: Job;
  /** The exports of `node/main.ts`. */
  readonly #node: QuickJSHandle;
  /** Set by `process.exit`. The code may catch the error that it throws, but prints no more. */
  #exitCode: number | undefined;

  constructor(vm: QuickJSContext, nodeApi: string, checks: Checks, job: Job) {
    this.#vm = vm;
    this.#checks = checks;
    this.#job = job;
    const services = new Map(Object.entries(this.#host()));
    const callHost = vm.newFunction('callHost', (request) => {
      const [name, values] = JSON.parse(vm.getString(request));
      return vm.newString(JSON.stringify({ result: services.get(name)?.(...values) }));
    });
    const readPromise = vm.newFunction('readPromise', (promise) => {
      const [state, result] = [vm.getPromiseState(promise), vm.newObject()];
      if (state.type === 'fulfilled') vm.setProp(result, state.type, state.value);
      if (state.type === 'rejected') vm.setProp(result, state.type, state.error);
      return result;
    });
    const body = `${nodeApi}\nreturn runner`;
    const source = `'use strict'; (callHost, readPromise, {${BUILT_INS}}) => {${body}}`;
    const install = vm.unwrapResult(vm.evalCode(source, 'runner', 0));
    const scope = [callHost, readPromise, vm.global];
    this.#node = vm.unwrapResult(vm.callFunction(install, vm.undefined, ...scope));
  }

  async run(): Promise<RunStatus> {
    const vm = this.#vm;
    const { code, tests, language } = this.#job;
    const extension = language === 'typescript' ? 'ts' : 'js';
    const main = `main.${extension}`;
    try {
      await this.#settle(this.#unwrap(vm.evalCode(compile(code, main), main, ASYNC_SCRIPT)));
    } catch (error) {
      if (this.#exitCode === undefined) throw error;
      vm.runtime.executePendingJobs();
      this.#call('reset');
    }
    const status = this.#exitCode ? 'error' : 'ok';
    this.#exitCode = undefined;
    if (!tests) return status;

    this.#checks.beginTests();
    const file = `tests.${extension}`;
    // `check` is a parameter, because the person may have a function of that name.
    const body = this.#unwrap(vm.evalCode(`async (check) => {${compile(tests, file)}\n}`, file, 0));
    const check = vm.getProp(this.#node, 'check');
    await this.#settle(this.#unwrap(vm.callFunction(body, vm.undefined, check)));
    return status;
  }

  #host(): Host {
    return {
      ...browserServices,
      write: (text) => {
        if (this.#exitCode === undefined) this.#checks.write(text);
      },
      record: (hasPassed, name, stack, actual, expected) =>
        this.#checks.recordCall(hasPassed, name, this.#sourceLine(stack), actual, expected),
      readInput: () => {
        this.hasReadInput = true;
        return this.#job.input ?? '';
      },
      exit: (code) => void (this.#exitCode ??= code),
    };
  }

  /** Runs ticks, promise jobs and timers, in Node's order, until none is left. */
  async #settle(promise: QuickJSHandle): Promise<void> {
    const vm = this.#vm;
    const number = (name: 'runTicks' | 'nextDelay') =>
      this.#unwrap(this.#call(name)).consume((handle) => vm.getNumber(handle));
    for (;;) {
      if (this.#exitCode !== undefined) throw new ProgramError(t.exited);
      const state = vm.getPromiseState(promise);
      if (state.type === 'rejected') this.#unwrap(state);
      if (number('runTicks') > 0 || vm.runtime.hasPendingJob()) {
        const jobs = vm.runtime.executePendingJobs();
        if (jobs.error) this.#unwrap(jobs);
        continue;
      }
      this.#unwrap(this.#call('checkRejections'));
      const delay = number('nextDelay');
      if (delay < 0 && state.type === 'fulfilled') return;
      if (delay < 0) throw new ProgramError(t.neverSettled);
      if (delay > 0) await new Promise((resolve) => setTimeout(resolve, Math.ceil(delay)));
      else this.#unwrap(this.#call('fireNext'));
    }
  }

  #call(name: keyof typeof node, ...values: QuickJSHandle[]): Result {
    const vm = this.#vm;
    return vm.callFunction(vm.getProp(this.#node, name), vm.undefined, ...values);
  }

  #unwrap(result: Result): QuickJSHandle {
    if (!result.error) return result.value;
    const described = this.#call('describe', result.error);
    if (described.error) throw new ProgramError(String(this.#vm.dump(result.error)));
    const text = this.#vm.getString(described.value);
    // QuickJS does not say what was called.
    const withSource = (title: string) => `${title}, in: ${this.#sourceLine(text).trim()}`;
    throw new ProgramError(text.replace(/^TypeError: not a function/, withSource));
  }

  /** The innermost line of the person's files in a stack trace. */
  #sourceLine(stack: string): string {
    const [, file = '', line] = OWN_FRAME.exec(stack) ?? [];
    const source = file.startsWith('main') ? this.#job.code : this.#job.tests;
    return source?.split('\n')[Number(line) - 1] ?? '';
  }
}
