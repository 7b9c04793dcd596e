// When the feedback on a queued answer is expected.
import { waitText as s } from '#messages';
import type { ReviewedAnswer } from '../api/review.ts';

type Wait = NonNullable<ReviewedAnswer['wait']>;

// To tens of seconds, or to whole minutes.
function rounded(seconds: number): number {
  if (seconds <= 50) return Math.max(1, Math.ceil(seconds / 10)) * 10;
  return Math.round(seconds / 60) * 60;
}

export function expectedWait({ ahead, verdicts_s, feedback_s }: Wait): string {
  const time = (seconds: number) => ({ seconds, minutes: Math.floor(seconds / 60) });
  const full = feedback_s === null ? null : rounded(feedback_s);
  const first = verdicts_s ? rounded(verdicts_s) : null;
  const lines: string[] = [];
  if (first !== null && first !== full) lines.push(s.points(time(first)));
  if (full !== null) lines.push(s.feedback(time(full)));
  return lines.length > 0 ? [s.busy, ...lines].join('\n') : s.place({ ahead });
}
