// Gives QuickJS the globals that people expect. The function is sent there as text, so it must use
// nothing from outside itself.
import type * as values from './values.ts';

interface Host {
  write(text: string): void;
  record(hasPassed: boolean, name: string, stack: string, actual: string, expected: string): void;
  noModules: string;
}

type Callback = (...parameters: unknown[]) => void;

/** Returns what the engine calls from outside. */
export function installGlobals(host: Host, { inspect, isSame, clone }: typeof values) {
  const text = (value: unknown) => (typeof value === 'string' ? value : inspect(value));
  const log = (...items: unknown[]) => host.write(`${items.map(text).join(' ')}\n`);
  const check = (actual: unknown, expected: unknown, name = '') => {
    const stack = new Error().stack ?? '';
    host.record(isSame(actual, expected), String(name), stack, inspect(actual), inspect(expected));
  };

  const timers = new Map<number, { due: number; fire: () => void }>();
  let lastId = 0;
  const schedule =
    (repeats: boolean) =>
    (callback: Callback, delay = 0, ...parameters: unknown[]) => {
      const id = ++lastId;
      const arm = () => timers.set(id, { due: Date.now() + (Number(delay) || 0), fire });
      const fire = () => {
        if (repeats) arm();
        else timers.delete(id);
        callback(...parameters);
      };
      arm();
      return id;
    };
  const clear = (id: number) => void timers.delete(id);
  const nextTimer = () => [...timers.values()].sort((a, b) => a.due - b.due)[0];

  const started = Date.now();
  const exports = {};
  const assert = (holds: unknown, ...items: unknown[]) => {
    if (!holds) log('Assertion failed', ...items);
  };
  Object.assign(globalThis, {
    console: { log, info: log, warn: log, error: log, debug: log, dir: log, table: log, assert },
    check,
    setTimeout: schedule(false),
    setInterval: schedule(true),
    clearTimeout: clear,
    clearInterval: clear,
    queueMicrotask: (callback: Callback) => void Promise.resolve().then(() => callback()),
    structuredClone: clone,
    performance: { now: () => Date.now() - started },
    exports,
    module: { exports },
    require() {
      throw new Error(host.noModules);
    },
  });

  return {
    check,
    /** Milliseconds until the next timer is due, or -1 if there is none. */
    nextDelay: () => (timers.size ? Math.max((nextTimer()?.due ?? 0) - Date.now(), 0) : -1),
    fireTimer: () => nextTimer()?.fire(),
    describe: (error: unknown) =>
      error instanceof Error ? `${String(error)}\n${error.stack}` : `Uncaught ${inspect(error)}\n`,
  };
}
