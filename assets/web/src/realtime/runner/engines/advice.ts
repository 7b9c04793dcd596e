// Says why code that works elsewhere fails here, and what to do instead.
import { adviceText as t } from '../outputText.ts';
import type { Job } from '../protocol.ts';

/** The advice applies if the error matches, and the code too where that has a pattern. */
type Rule = [advice: string, error: RegExp, code?: RegExp];

const undefinedName = (names: string) => new RegExp(`'(${names})' is not defined`);

const JAVASCRIPT: Rule[] = [
  [t.noNetwork, undefinedName('fetch|XMLHttpRequest|WebSocket|EventSource')],
  [t.noNetwork, /Cannot find module '(node:)?(https?|net|axios|node-fetch)'/],
  [t.noTestFramework, /Cannot find module '(node:test|chai|mocha|vitest|@?jest)/],
  [t.noTestFramework, undefinedName('describe|it|test|expect|jest')],
  [t.nodeModules, /Cannot find module/],
  [t.noPage, undefinedName('window|document|localStorage|alert|EventTarget|Worker')],
  [t.noBuffer, undefinedName('Buffer|Blob')],
  [t.noNamespaces, /^ReferenceError/, /^\s*(export )?namespace \w/m],
  [t.noDecorators, /^SyntaxError/, /^\s*@\w/m],
];

const OTHER_SQL = new RegExp(
  String.raw`::|\b(ilike|interval|extract|top \d|auto_increment|qualify|lateral|distinct on|` +
    String.raw`fetch first|rollup|truncate|declare|within group)\b`,
  'i',
);

const RULES: Record<string, Rule[]> = {
  python: [
    [t.noNetwork, /No module named '(requests|httpx|aiohttp)'|URLError|gaierror|unreachable/],
    [t.noNetwork, /^(\w*OS|BlockingIO|Runtime|NotImplemented)Error/m, /\b(socket|urlopen)\(/],
    [t.noThreads, /can't start new thread|_multiprocessing|not support processes|named semaphores/],
    [t.noThreads, /^(OS|NotImplemented)Error/m, /multiprocessing|ProcessPool|os\.fork/],
    [t.noTestFramework, /No module named 'pytest'/],
    [t.pythonPackages, /^ModuleNotFoundError/m],
    [t.recursionLimit, /^RecursionError: maximum/m],
    [t.narrowSizes, /^OverflowError.*(C ssize_t|C long|index-sized)/m],
    [t.filesFull, /No space left on device/],
    [t.inputEnded, /^EOFError: EOF when reading/m],
  ],
  javascript: JAVASCRIPT,
  typescript: JAVASCRIPT,
  sql: [
    [t.sqlite, /no such function|no such table: generate_series/],
    [t.sqlite, /syntax error|unrecognized token/, OTHER_SQL],
  ],
};

/** A line to print after an error, or nothing. */
export function adviceFor({ language, code }: Job, message: string): string {
  const applies = ([, error, source]: Rule) => error.test(message) && (source?.test(code) ?? true);
  const rule = RULES[language]?.find(applies);
  return rule ? `${rule[0]}\n` : '';
}
