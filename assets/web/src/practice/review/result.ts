// What was measured in an answer. The API's `band` is shown only where a coach gave it.
import { adviceText, questionsText, reviewText as s } from '#messages';
import type { Schemas } from '../../lib/api/schemas.ts';
import { lookUp } from '../../lib/names.ts';
import type { ReviewedAnswer } from '../api/review.ts';
import { isWarning } from './marks.ts';

export type AttemptResult = Schemas['AttemptGrade'];
type Feedback = ReviewedAnswer['feedback'];

// Whether the key points were checked, and no coach has overruled that.
export function isChecked({ band, by_coach }: Feedback): boolean {
  return band !== null && !by_coach;
}

// The same result as in the server's lists. Null if nothing was checked, ticked or graded.
export function resultOf(answer: ReviewedAnswer): AttemptResult | null {
  const { band, by_coach = false, next } = answer.feedback;
  const claimed = answer.points.filter(({ status }) => status === 'claimed').length;
  if (!by_coach && (answer.pending || (!band && claimed === 0))) return null;

  const objects = isWarning(next.kind) || next.kind === 'relevance' || next.about !== undefined;
  const concern = objects || (answer.tests_fail && !by_coach) ? next.kind : null;
  const counts = { made: answer.confirmed, total: answer.points.length, claimed };
  return { band, by_coach, is_telling: Boolean(answer.recall), ...counts, concern };
}

// A warning withholds all credit, so a count beside it would deny points that were made.
export function hasWarning({ concern }: AttemptResult): boolean {
  return concern !== null && isWarning(concern);
}

// A result in a few words, such as "3 of 4 key points".
export function resultText(result: AttemptResult): string {
  const { band, by_coach, made, total } = result;
  if (by_coach && band) return s.coachGrade({ grade: s.bands[band] });
  if (hasWarning(result)) return s.notCounted;
  return result.is_telling ? s.countOfFacts({ made, total }) : s.count({ made, total });
}

// What a list adds to a count, so that a full one does not read as approval.
export function resultNote(result: AttemptResult): string {
  if (result.by_coach || hasWarning(result)) return '';
  if (result.concern === 'relevance') return questionsText.checkFit;
  if (result.concern) return questionsText.hasAdvice;
  return result.claimed > 0 ? adviceText.selfAssessed : '';
}

export function stepTitle({ next }: Feedback): string {
  if (isWarning(next.kind)) return s.warning;
  return lookUp(s.stepTitles, next.kind) ?? adviceText.next;
}
