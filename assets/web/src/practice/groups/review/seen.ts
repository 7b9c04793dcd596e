// The waiting answers of one assignment that this tab has shown. Only they count as reviewed.
import { type Slot, tabStore } from '../../../lib/storage.ts';
import { session } from '../../../session.svelte.ts';

// The server's limit. An older answer is forgotten, and so keeps waiting.
const SEEN_MAX = 2000;

function slotOf(assignment: string): Slot<string[]> {
  return tabStore.slot(`greenroom.seen.${session.me?.id}.${assignment}`);
}

export function readSeen(assignment: string): string[] {
  const stored = slotOf(assignment).read();
  return Array.isArray(stored) ? stored : [];
}

export function storeSeen(assignment: string, answers: string[]): void {
  slotOf(assignment).write(answers.slice(-SEEN_MAX));
}
