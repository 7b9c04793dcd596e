// How long questions take to ask.

// For a question that states no minutes: an answer and a follow-up.
const DEFAULT_MINUTES = 5;

export function minutesOf(questions: readonly { minutes: number | null }[]): number {
  return questions.reduce((sum, { minutes }) => sum + (minutes ?? DEFAULT_MINUTES), 0);
}
