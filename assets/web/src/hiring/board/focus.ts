// Moves the focus to the open candidate or the page's title after a step has removed its own button.
import { tick } from 'svelte';

export async function recoverFocus(): Promise<void> {
  // The dialog first tries to return the focus itself.
  await tick();
  await new Promise(requestAnimationFrame);
  if (document.activeElement !== document.body) return;
  const target = document.getElementById('candidate-panel') ?? document.querySelector('h1');
  target?.focus({ preventScroll: true });
}
