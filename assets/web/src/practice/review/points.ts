// How a key point is shown, from the check's result and the person's own claim.
import type { ReviewedPoint } from '../api/review.ts';

export type PointState =
  | 'checking'
  | 'confirmed'
  | 'unsure'
  | 'not_linked'
  | 'too_general'
  | 'not_heard'
  | 'claimed'
  | 'contradicted'
  // There is no verdict.
  | 'open';

export function pointState(
  point: Pick<ReviewedPoint, 'status' | 'verdict' | 'maybe' | 'too_general' | 'needs_job_link'>,
  { pending, isChecked }: { pending: boolean; isChecked: boolean },
): PointState {
  if (pending) return point.verdict ?? 'checking';
  if (point.too_general) return 'too_general';
  if (point.status !== 'open') return point.status;
  if (!isChecked) return 'open';
  if (point.needs_job_link) return 'not_linked';
  return point.maybe ? 'unsure' : 'not_heard';
}
