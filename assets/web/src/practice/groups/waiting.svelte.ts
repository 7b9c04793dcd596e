// Lets a page tell the navigation that its number of waiting hand-ins is out of date.
import { untrack } from 'svelte';

export const waiting = $state({ revision: 0 });

export function recountWith(shown: () => unknown): void {
  const key = $derived(JSON.stringify(shown()));
  $effect(() => {
    if (key) untrack(() => (waiting.revision += 1));
  });
}
