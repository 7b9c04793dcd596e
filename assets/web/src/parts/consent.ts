// What the answers to a consent request say together.

// One refusal is enough, and a missing answer leaves it open.
export function together(answers: readonly (boolean | null)[]): boolean | null {
  if (answers.includes(false)) return false;
  return answers.length === 0 || answers.includes(null) ? null : true;
}
