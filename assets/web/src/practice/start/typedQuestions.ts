// Questions that a person types or pastes, one per line.
import { startText as s } from '#messages';

// The most that the server takes in one request.
const QUESTIONS_MAX = 50;
const LIST_MARKER = /^\s*(?:[-*•–]|\d{1,3}[.)])\s+/u;

export function typedQuestions(text: string): string[] {
  const lines = text.split('\n').map((line) => line.replace(LIST_MARKER, '').trim());
  return [...new Set(lines)].filter((line) => line !== '');
}

export function checkQuestions(questions: string[]): string | undefined {
  if (questions.length > QUESTIONS_MAX) return s.ownTooMany({ max: QUESTIONS_MAX });
  return questions.length === 0 ? s.ownNeeded : undefined;
}
