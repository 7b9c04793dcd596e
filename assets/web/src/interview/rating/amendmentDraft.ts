// An amendment that is still being written. It stays on this device until it is saved or cancelled.
import type { CardPatch } from '../../api/hiring.ts';
import { Drafts, type Slot } from '../../lib/storage.ts';
import { session } from '../../session.svelte.ts';

export interface AmendmentDraft {
  reason: string;
  edits: CardPatch;
}

export function amendmentDraft(interview: string): Slot<AmendmentDraft> {
  return new Drafts(interview).slot(`amendment.${session.me?.id}`);
}
