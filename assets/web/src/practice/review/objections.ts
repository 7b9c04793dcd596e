// What a person can object to in the feedback on an answer, and the order in which that is sent.
import type { ReviewedAnswer } from '../api/review.ts';
import { PERSONAL } from './leaveOut.ts';
import { isWarning } from './marks.ts';
import { isCheckedByModel } from './selfCheck.ts';

interface Common {
  // Stays the same when the objection is made or taken back.
  key: string;
  text: string;
  isMade: boolean;
}

export type Objection =
  | (Common & { about: 'point'; index: number })
  | (Common & { about: 'warning' | 'advice' | 'dismissed'; id: string });

export function objections(answer: ReviewedAnswer): Objection[] {
  const { next, dismissed = [] } = answer.feedback;
  const warns = isWarning(next.kind);
  const found: Objection[] = [];

  // Beside a warning no key point counts. In a self-check the list itself has the checkboxes.
  const points = isCheckedByModel(answer) && !warns ? answer.points : [];
  for (const [index, { status, label }] of points.entries()) {
    if (status !== 'open' && status !== 'claimed') continue;
    const isMade = status === 'claimed';
    found.push({ about: 'point', key: `point ${index}`, index, text: label, isMade });
  }

  if (next.id) {
    const about = warns ? 'warning' : 'advice';
    found.push({ about, key: next.id, id: next.id, text: next.text, isMade: false });
  }
  // Keeping personal details is a choice and no objection: it changes no result.
  for (const { id, title } of dismissed.filter(({ id }) => id !== PERSONAL)) {
    found.push({ about: 'dismissed', key: id, id, text: title, isMade: true });
  }
  return found;
}

// Advice can be dismissed only while it is the next step, which a claim may change. A warning that
// is restored would refuse the claims.
const ORDER = { warning: 0, advice: 0, point: 1, dismissed: 2 };

// The objections to make or take back.
export function changed(all: readonly Objection[], ticks: Record<string, boolean>): Objection[] {
  const differing = all.filter(({ key, isMade }) => (ticks[key] ?? isMade) !== isMade);
  return differing.sort((a, b) => ORDER[a.about] - ORDER[b.about]);
}
