// What the person at this tab is doing: whether they are there, and what they have typed.
import { isStored } from './storage.ts';

// A request that follows input by more than this was caused by the page.
const CAUSE_MS = 10_000;
const TEXT_FIELD =
  'textarea, input:is(:not([type]), [type=text], [type=email], [type=tel], [type=url])';

let lastInput = Date.now();
let inputs = 0;
let edited: HTMLInputElement[] = [];

export function isUnattended(): boolean {
  return Date.now() - lastInput > CAUSE_MS;
}

// Changes with every click and key press.
export function inputCount(): number {
  return inputs;
}

// Whether leaving the page would lose text, because its form keeps no draft.
export function hasUnstoredText(): boolean {
  return edited.some(({ isConnected, value }) => isConnected && value.trim() && !isStored(value));
}

export function watchActivity(onactive: () => void): void {
  function note({ type, target }: Event): void {
    lastInput = Date.now();
    inputs += 1;
    if (type === 'input' && target instanceof Element && target.matches(TEXT_FIELD)) {
      const others = edited.filter((field) => field.isConnected && field !== target);
      edited = [...others, target as HTMLInputElement];
    }
    onactive();
  }

  for (const type of ['input', 'keydown', 'pointerdown', 'click', 'wheel']) {
    addEventListener(type, note, { capture: true, passive: true });
  }
}
