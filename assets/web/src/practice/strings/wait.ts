// Screen text for an answer that waits for its check among others.
import type { ReviewedAnswer } from '../api/review.ts';

type Wait = NonNullable<ReviewedAnswer['wait']>;

// Coarse, so that the figure does not change at every poll.
function about(seconds: number): string {
  if (seconds <= 50) return `about ${Math.max(1, Math.ceil(seconds / 10)) * 10} seconds`;
  return seconds < 90 ? 'about a minute' : `about ${Math.round(seconds / 60)} minutes`;
}

export const waitText = {
  expected({ ahead, verdicts_s, feedback_s }: Wait): string {
    const place =
      ahead === 0
        ? 'Next in line.'
        : `${ahead} ${ahead === 1 ? 'answer is' : 'answers are'} ahead.`;
    if (feedback_s !== null) return `${place} Full feedback in ${about(feedback_s)}.`;
    return verdicts_s === null ? place : `${place} Key points in ${about(verdicts_s)}.`;
  },
  provisional: 'The key points below are a first result. The check for mistakes can change them.',
  canLeave: 'You can leave this page. The feedback will be here when you return.',
};
