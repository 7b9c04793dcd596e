// When the feedback on a queued answer is expected.
import { waitText as s } from '#messages';
import type { ReviewedAnswer } from '../api/review.ts';

type Wait = NonNullable<ReviewedAnswer['wait']>;

// To tens of seconds, or to whole minutes.
function rounded(seconds: number): number {
  if (seconds <= 50) return Math.max(1, Math.ceil(seconds / 10)) * 10;
  return Math.round(seconds / 60) * 60;
}

export function expectedWait({ ahead, feedback_s }: Wait): string {
  if (feedback_s === null) return s.place({ ahead });

  const seconds = rounded(feedback_s);
  return `${s.busy}\n${s.feedback({ seconds, minutes: Math.floor(seconds / 60) })}`;
}
