// Decides which messages load with the shell and with each script that is imported on demand.
import { covers } from './usage.ts';

export interface Chunk {
  isEntry: boolean;
  imports: string[];
  dynamicImports: string[];
  paths: string[];
}

// A chunk together with all that it imports statically.
function withImports(chunk: Chunk, chunks: Map<string, Chunk>): Chunk {
  const all = new Set([chunk]);
  for (const one of all) for (const name of one.imports) all.add(chunks.get(name) ?? one);
  // The shell has run before anything that imports it.
  const own = [...all].filter((one) => one === chunk || !one.isEntry);
  return {
    ...chunk,
    dynamicImports: own.flatMap((one) => one.dynamicImports),
    paths: [...new Set(own.flatMap((one) => one.paths))],
  };
}

// For each such script, the paths that it uses, except those that have loaded on every way to it.
export function split(chunks: Map<string, Chunk>): Map<string, string[]> {
  const whole = new Map([...chunks].map(([name, chunk]) => [name, withImports(chunk, chunks)]));
  const loaded = new Map<string, Set<string>>();
  // A script is visited again only when its set shrinks, so this ends.
  const visit = (name: string, before: Set<string>): void => {
    const [known, chunk] = [loaded.get(name), whole.get(name)];
    const always = known ? new Set([...known].filter((path) => covers(before, path))) : before;
    if (!chunk || always.size === known?.size) return;
    loaded.set(name, always);
    const after = new Set([...always, ...chunk.paths]);
    for (const next of chunk.dynamicImports) visit(next, after);
  };
  for (const [name, { isEntry }] of chunks) if (isEntry) visit(name, new Set());
  return new Map(
    [...loaded].map(([name, always]) => [
      name,
      whole.get(name)?.paths.filter((path) => !covers(always, path)) ?? [],
    ]),
  );
}
