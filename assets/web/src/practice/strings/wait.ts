// Screen text for an answer that waits for its check among others.
import type { ReviewedAnswer } from '../api/review.ts';

type Wait = NonNullable<ReviewedAnswer['wait']>;

// Coarse, so that the figure does not change at every poll.
function about(seconds: number): string {
  if (seconds <= 50) return `about ${Math.max(1, Math.ceil(seconds / 10)) * 10} seconds`;
  return seconds < 90 ? 'about a minute' : `about ${Math.round(seconds / 60)} minutes`;
}

export const waitText = {
  // One line for each sentence. The place stays the same for minutes, so a time replaces it.
  expected({ ahead, verdicts_s, feedback_s }: Wait): string {
    const place =
      ahead === 0
        ? 'Yours is next.'
        : `${ahead} ${ahead === 1 ? 'answer is' : 'answers are'} ahead of yours.`;
    const full = feedback_s === null ? '' : about(feedback_s);
    const first = verdicts_s ? about(verdicts_s) : full;
    const points = first === full ? '' : `\nKey points in ${first}.`;
    const times = points + (full && `\nFull feedback in ${full}.`);
    return times ? `Other answers are being checked too.${times}` : place;
  },
  provisional: 'The key points below are a first result. The check for mistakes can change them.',
  canGoOn: 'You can continue now. The feedback will be in your report.',
  canLeave: 'You can leave this page. The feedback will be here when you return.',
};
