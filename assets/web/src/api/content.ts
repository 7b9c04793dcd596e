// Content checks, follow-up questions and retries of a practice.
import { get, post } from './client.ts';
import type { Analysis, Id } from './types.ts';

export interface CheckedAnswer {
  // A model is still reading the answer.
  pending: boolean;
  analysis: Analysis | null;
  example: string | null;
}

// Null when there is nothing to ask.
interface Asked {
  question_id: Id | null;
}

const path = (interview: Id, answer: Id, rest: string): string =>
  `/interviews/${encodeURIComponent(interview)}/answers/${encodeURIComponent(answer)}/${rest}`;

export const contentApi = {
  result: (interview: Id, answer: Id) => get<CheckedAnswer>(path(interview, answer, 'content')),
  followUp: (interview: Id, answer: Id, covered: readonly number[]) =>
    post<Asked>(path(interview, answer, 'follow-up'), { covered }),
  retry: (interview: Id, answer: Id) => post<Asked>(path(interview, answer, 'retry')),
};
