// What `require` and `import` can load.
import { adviceText } from '../outputText.ts';
import { assert } from './assert.ts';
import { format } from './console.ts';
import { EventEmitter } from './events.ts';
import { inspect } from './inspect.ts';
import { performance, process } from './process.ts';
import { readFileSync, readline } from './stdin.ts';
import { sleep, timers, type Callback } from './timers.ts';
import { URL, URLSearchParams } from './url.ts';
import { isDeepStrictEqual } from './values.ts';

function promisify(start: Callback) {
  if (start === timers.setTimeout) return sleep;
  return function (this: unknown, ...values: unknown[]) {
    return new Promise((resolve, reject) => {
      const done: Callback = (error, value) => (error ? reject(error) : resolve(value));
      start.call(this, ...values, done);
    });
  };
}

function randomUUID(): string {
  const digit = (from: number) => (from + Math.floor(Math.random() * (from ? 4 : 16))).toString(16);
  return '00000000-0000-4000-8000-000000000000'.replace(/[08]/g, (from) => digit(Number(from)));
}

/** Names a missing function when it is called. QuickJS would say only "not a function". */
function partial(name: string, members: object): object {
  const isProbe = (key: string) => ['then', 'default', 'toJSON'].includes(key) || key[0] === '_';
  const get = (target: object, key: string | symbol): unknown => {
    if (key in target || typeof key === 'symbol' || isProbe(key)) return Reflect.get(target, key);
    return function () {
      throw new Error(adviceText.missingMember(name, key, Object.keys(members)));
    };
  };
  return new Proxy(members, { get });
}

export const crypto = partial('crypto', { randomUUID });

const MODULES: Record<string, unknown> = {
  assert,
  'assert/strict': assert.strict,
  crypto,
  events: EventEmitter,
  fs: partial('fs', { readFileSync }),
  perf_hooks: { performance },
  process,
  readline: { ...readline, promises: readline },
  'readline/promises': readline,
  timers,
  'timers/promises': partial('timers/promises', { setTimeout: sleep }),
  url: partial('url', { URL, URLSearchParams }),
  util: partial('util', { format, inspect, isDeepStrictEqual, promisify }),
};

export function loadModule(specifier: string): unknown {
  const name = specifier.replace(/^node:/, '');
  if (!Object.hasOwn(MODULES, name)) throw new Error(`Cannot find module '${specifier}'`);
  return MODULES[name];
}
