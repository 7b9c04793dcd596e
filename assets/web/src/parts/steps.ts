// From one thing of a list to the next by keyboard: the focus goes along, and the page with it.
import { register } from '../commands.svelte.ts';

// For `onMount`. `all` is asked at each step, for lists grow.
export function steps(
  [next, before]: readonly [next: string, before: string],
  all: () => Iterable<Element> | undefined,
): () => void {
  return register([
    { id: 'next', label: next, keys: ['j'], run: () => step([...(all() ?? [])], 1) },
    { id: 'before', label: before, keys: ['k'], run: () => step([...(all() ?? [])], -1) },
  ]);
}

function step(all: readonly Element[], by: -1 | 1): void {
  const at = all.findIndex((one) => one.contains(document.activeElement));
  const next = all[placeAfter(at, by, all.length)] as HTMLElement | undefined;
  if (!next) return;
  if (next.tabIndex < 0) next.tabIndex = -1;
  next.focus();
}

// Below zero the focus is elsewhere: down begins at the top, and up at the newest.
export function placeAfter(at: number, by: -1 | 1, count: number): number {
  if (at < 0) return by > 0 ? 0 : count - 1;
  return Math.min(Math.max(at + by, 0), count - 1);
}
