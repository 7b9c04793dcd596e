// Which messages a script uses. A path such as `t.nav` stands for all messages below it.
import { type AnyNode, parse } from 'acorn';
import { compiled, type Messages } from './catalogue.ts';
import type { Compiled } from '../../src/lib/messages/compiled.ts';

// `a.b.c` as its names, or null for any other expression.
function chainOf(node: AnyNode): string[] | null {
  if (node.type === 'Identifier') return [node.name];
  if (node.type !== 'MemberExpression' || node.computed) return null;
  const object = chainOf(node.object);
  return object && node.property.type === 'Identifier' ? [...object, node.property.name] : null;
}

function* chains(node: AnyNode): Generator<string[]> {
  if (node.type === 'ImportDeclaration') return;
  const chain = chainOf(node);
  if (chain) return yield chain;
  const isNamed = 'computed' in node && !node.computed;
  for (const [key, value] of Object.entries(node)) {
    if (isNamed && (key === 'key' || key === 'property')) continue;
    for (const child of [value].flat()) if (child?.type) yield* chains(child);
  }
}

// `groups` maps the script's local names to groups. Where a script indexes a path or passes it on,
// it gets all below it, so this may find too much but never too little.
export function usedPaths(code: string, groups: Map<string, string>, source: Messages): string[] {
  const program = parse(code, { ecmaVersion: 'latest', sourceType: 'module' });
  return [...chains(program)].flatMap(([local = '', ...keys]) => {
    const group = groups.get(local);
    if (!group) return [];
    const path: string[] = [];
    let node: string | Messages | undefined = source;
    for (const key of [group, ...keys]) {
      if (typeof node === 'string') break;
      path.push(key);
      node = node[key];
      if (node === undefined) throw new Error(`${path.join('.')} is not in messages/en`);
    }
    return path.join('.');
  });
}

export function covers(paths: ReadonlySet<string>, path: string): boolean {
  return path.split('.').some((_, n, keys) => paths.has(keys.slice(0, n + 1).join('.')));
}

export function unused(messages: Messages, paths: ReadonlySet<string>, prefix = ''): string[] {
  return Object.entries(messages).flatMap(([key, value]) => {
    if (paths.has(prefix + key)) return [];
    return typeof value === 'string' ? prefix + key : unused(value, paths, `${prefix}${key}.`);
  });
}

// These messages, in the form that src/lib/messages/load.ts reads.
export function selected(messages: Messages, paths: string[], prefix = ''): Compiled {
  const entries = Object.entries(messages).flatMap(([key, value]) => {
    const path = prefix + key;
    if (paths.includes(path)) return [[key, compiled(value)]];
    const below = paths.filter((one) => one.startsWith(`${path}.`));
    if (below.length === 0 || typeof value === 'string') return [];
    return [[`${key}/`, selected(value, below, `${path}.`)]];
  });
  return Object.fromEntries(entries);
}
