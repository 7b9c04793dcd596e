// Loads messages in the page's language. The build gives each script a file with those that it
// uses, and turns imports from `#messages` into calls of `group` (build/messages/plugin.ts).
import { locale } from '../locale.ts';
import { type Compiled, toMessages } from './compiled.ts';
import { fetchJson } from './fetchJson.ts';

type Tree = Record<string, unknown>;

const TIMEOUT_MS = 30_000;
const catalogue: Tree = {};
const requests = new Map<string, Promise<void>>();

const child = (tree: Tree, key: string): Tree => (tree[key] ??= {}) as Tree;

// Scripts hold a group before all of it has arrived, so it is filled in place.
export const group = (name: string): Tree => child(catalogue, name);

// A key that ends in a slash holds only some of its messages. Any other holds all, in their order.
function merge(tree: Tree, part: Record<string, Compiled>): void {
  for (const [key, value] of Object.entries(part)) {
    if (key.endsWith('/') || tree === catalogue) {
      merge(child(tree, key.replace('/', '')), value as typeof part);
    } else {
      Reflect.deleteProperty(tree, key);
      tree[key] = toMessages(value);
    }
  }
}

async function request(file: string): Promise<void> {
  try {
    merge(catalogue, await fetchJson(`/assets/${locale.language}/${file}.json`, TIMEOUT_MS));
  } catch (error) {
    requests.delete(file);
    throw error;
  }
}

function load(file: string): Promise<void> {
  const pending = requests.get(file) ?? request(file);
  requests.set(file, pending);
  return pending;
}

// Starts the download beside that of the script, and runs the script only after it.
function withMessages<Module>(file: string, run: () => Promise<Module>): () => Promise<Module> {
  const pending = load(file);
  // The caller sees a failure when it runs the script.
  pending.catch(() => undefined);
  return () => pending.then(run);
}

export function loadShellMessages(): Promise<void> {
  // The build adds its calls after bundling, when it can no longer add an import.
  Object.assign(globalThis, { withMessages });
  return load(document.querySelector<HTMLMetaElement>('meta[name=messages]')?.content ?? '');
}
