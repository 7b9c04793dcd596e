// What is sent for a question, given the applicant's draft.
import type { ApplicationQuestion } from '../../shared/api/applications.ts';
import { plainNumber } from './plainNumber.ts';

// The values to choose from. A question that is answered by typing has none.
export function optionsOf({ kind, options }: ApplicationQuestion): string[] {
  return kind === 'yes_no' ? ['Yes', 'No'] : (options ?? []);
}

// The draft may be older than the question's kind or options. What no longer fits is left out.
export function answerTo(question: ApplicationQuestion, draft: string): string {
  const options = optionsOf(question);
  if (question.kind === 'number') return plainNumber(draft) ?? '';
  if (options.length === 0) return draft;
  const chosen = question.kind === 'multiple_choice' ? draft.split('\n') : [draft];
  return options.filter((option) => chosen.includes(option)).join('\n');
}
