// Reads the message catalogue, and checks each translation against the English source.
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type MessageFormatElement, parse, TYPE } from '@formatjs/icu-messageformat-parser';
import compile from 'icu-minify/compile';
import type { Compiled } from '../../src/lib/messages/compiled.ts';

export interface Messages {
  [key: string]: string | Messages;
}
export type ArgumentKind = 'text' | 'number' | 'flag' | 'choice';

function* elements(parsed: MessageFormatElement[]): Generator<MessageFormatElement> {
  for (const element of parsed) {
    yield element;
    if (!('options' in element)) continue;
    for (const { value } of Object.values(element.options)) yield* elements(value);
  }
}

export function argumentsOf(message: string): Map<string, ArgumentKind> {
  const found = new Map<string, ArgumentKind>();
  for (const element of elements(parse(message))) {
    if (element.type === TYPE.literal || element.type === TYPE.pound) continue;
    const name = element.value;
    if (element.type === TYPE.argument) found.set(name, found.get(name) ?? 'text');
    else if (element.type === TYPE.select)
      found.set(name, 'true' in element.options ? 'flag' : 'choice');
    else if (element.type === TYPE.plural) found.set(name, 'number');
    else if (element.type === TYPE.number && typeof element.style !== 'string')
      found.set(name, 'number');
    else throw new Error(`${name} is a tag, date or named style; format it in formats.ts`);
  }
  return found;
}

// What a translation must share with its source: the arguments, and the cases of each `select`.
function signature(message: string): string {
  const named = [...argumentsOf(message)].map(([name, kind]) => `{${name}: ${kind}}`);
  const cases = [...elements(parse(message))].flatMap((element) =>
    element.type === TYPE.select ? Object.keys(element.options) : [],
  );
  return [...new Set([...named, ...cases])].sort().join(' ') || 'no arguments';
}

function messageProblem(source: string, translated: string | Messages | undefined): string | null {
  if (typeof translated !== 'string' || (translated === '' && source !== '')) return 'is missing';
  try {
    const [wanted, found] = [signature(source), signature(translated)];
    return wanted === found ? null : `has ${found}, but English has ${wanted}`;
  } catch (error) {
    return `is not a valid message (${(error as Error).message})`;
  }
}

// The translation in the order of its source. What is reported stays in English.
export function checked(
  source: Messages,
  translated: Messages,
  report: (problem: string) => void,
): Messages {
  for (const key of Object.keys(translated)) {
    if (!Object.hasOwn(source, key)) report(`${key} is not in the English catalogue`);
  }
  const entries = Object.entries(source).map(([key, value]) => {
    const own = translated[key];
    if (typeof value !== 'string') {
      return [
        key,
        checked(value, typeof own === 'object' ? own : {}, (text) => report(`${key}.${text}`)),
      ];
    }
    const problem = messageProblem(value, own);
    if (problem) report(`${key} ${problem}`);
    return [key, problem ? value : own];
  });
  return Object.fromEntries(entries);
}

function readFile(path: string): Messages {
  try {
    return JSON.parse(readFileSync(path, 'utf8'));
  } catch (cause) {
    throw new Error(`${path} is not valid JSON: ${(cause as Error).message}`, { cause });
  }
}

function readLanguage(folder: string): Messages {
  const groups: Messages = {};
  for (const file of readdirSync(folder)
    .filter((name) => name.endsWith('.json'))
    .sort()) {
    for (const [name, group] of Object.entries(readFile(join(folder, file)))) {
      if (name in groups) throw new Error(`${join(folder, file)}: another file also has ${name}`);
      groups[name] = group;
    }
  }
  return groups;
}

export interface Catalogue {
  source: Messages;
  languages: Map<string, Messages>;
  problems: string[];
}

// Each folder in `messages` is a language.
export function readCatalogue(root: string): Catalogue {
  const source = readLanguage(join(root, 'messages/en'));
  const catalogue: Catalogue = { source, languages: new Map(), problems: [] };
  for (const entry of readdirSync(join(root, 'messages'), { withFileTypes: true })) {
    if (!entry.isDirectory()) continue;
    const folder = `messages/${entry.name}`;
    const report = (text: string): void => void catalogue.problems.push(`${folder}: ${text}`);
    catalogue.languages.set(entry.name, checked(source, readLanguage(join(root, folder)), report));
  }
  return catalogue;
}

// `MESSAGES=draft` lets a developer try a screen before it is translated.
export function failOn(problems: string[]): void {
  if (problems.length === 0 || process.env['MESSAGES'] === 'draft') return;
  throw new Error(`${problems.join('\n')}\nFix these, or set MESSAGES=draft while you work.`);
}

export function compiled(messages: string | Messages): Compiled {
  if (typeof messages === 'string') return compile(messages);
  return Object.fromEntries(Object.entries(messages).map(([key, one]) => [key, compiled(one)]));
}
