// What a retry has changed, in a few short sentences.
import { reviewText, sinceText as s } from '#messages';
import type { Band, ReviewedAnswer } from '../api/review.ts';

type LastAttempt = NonNullable<ReviewedAnswer['last_attempt']>;

export interface Change {
  sentences: string[];
  // Something was gained, and nothing lost.
  isBetter: boolean;
}

const BANDS: readonly Band[] = ['rethink', 'developing', 'good', 'strong'];
// A smaller difference in length is chance: so many words, and this share of the last attempt.
const LENGTH_CHANGE_MIN = { words: 10, share: 0.15 };

export function sinceLastTime(last: LastAttempt, band: Band | null): Change {
  const steps = band && last.band ? BANDS.indexOf(band) - BANDS.indexOf(last.band) : 0;
  const sentences: string[] = [];
  if (last.band && steps !== 0) {
    sentences.push(s.grade({ isUp: steps > 0, grade: reviewText.bands[last.band] }));
  }

  // Any other difference is then one of the check, and not of the answer.
  if (last.is_unchanged) return { sentences: [...sentences, s.unchanged], isBetter: false };

  const [gained, lost, fixed] = [last.new_points ?? [], last.lost_points ?? [], last.improved];
  if (gained.length > 0) sentences.push(s.gained({ points: gained.join(' · ') }));
  if (fixed.length > 0) sentences.push(s.fixed({ changes: fixed.join(' · ') }));
  const isBetter = sentences.length > 0 && steps >= 0 && lost.length === 0;

  if (lost.length > 0) sentences.push(s.lost({ points: lost.join(' · '), isSelfCheck: !band }));
  if (sentences.length === 0 && last.new_points) sentences.push(s.samePoints);

  return { sentences: [...sentences, ...length(last), ...whyNotCompared(last, band)], isBetter };
}

function length({ words, words_now }: LastAttempt): string[] {
  const count = Math.abs(words_now - words);
  if (count < Math.max(LENGTH_CHANGE_MIN.words, words * LENGTH_CHANGE_MIN.share)) return [];
  return [s.length({ count, isLonger: words_now > words })];
}

// Without a grade there is no comparison to miss.
function whyNotCompared({ comparison }: LastAttempt, band: Band | null): string[] {
  if (comparison === 'compared' || comparison === 'no_result' || !band) return [];
  return [s.notCompared[comparison]];
}
