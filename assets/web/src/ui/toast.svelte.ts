// The short confirmation at the bottom of the window. A new one replaces the last.
import { announce } from '../parts/announce.svelte.ts';

export interface Toast {
  text: string;
  failed?: boolean;
  undo?: (() => Promise<void>) | undefined;
}

let current = $state.raw<Toast | null>(null);

export const toast = {
  get current(): Toast | null {
    return current;
  },
  show(text: string, undo?: Toast['undo']): void {
    current = { text, undo };
    announce(text);
  },
  // For an action in a menu, which has no place of its own for an error.
  fail(text: string): void {
    current = { text, failed: true };
  },
  dismiss(shown: Toast): void {
    if (current === shown) current = null;
  },
};
