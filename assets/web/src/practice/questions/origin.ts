// The practices that this device began from a list of questions, and the page to which each leads
// back.
import { ownDrafts } from '../../lib/draft.svelte.ts';
import type { NewPractice } from '../api/questions.ts';

export interface Origin {
  id: string;
  // Missing for a practice that ends in its report.
  url?: string | undefined;
  practice: NewPractice;
}

// An older practice ends in its report, and its drafts stay in it.
const ORIGINS_MAX = 100;

const slot = () => ownDrafts().slot<Origin[]>('question-origins');

// Newest first.
export const origins = (): Origin[] => slot().read() ?? [];

export function questionsOrigin(interviewId: string): string | null {
  return origins().find(({ id }) => id === interviewId)?.url ?? null;
}

// A practice that is reopened keeps the questions that it began with.
export function rememberOrigin({ id, url, practice }: Origin): void {
  const earlier = origins().find((origin) => origin.id === id);
  const others = origins().filter((origin) => origin.id !== id);
  slot().write([{ id, practice, ...earlier, url }, ...others].slice(0, ORIGINS_MAX));
}
