// Changes to a scorecard as values: added up until the server has them, and laid over what it has.
import type { Card, CardPatch, Competency, Rating } from '../api/hiring.ts';
import type { FieldProblem, Time } from '../api/types.ts';
import { clock } from '../formats.ts';
import { scorecardText as s, t } from '#messages';

export type Ratings = NonNullable<CardPatch['ratings']>;

export function isEmpty(edits: CardPatch): boolean {
  return Object.keys(edits).length === 0;
}

// Field by field the later edit wins; what only the earlier one names stays.
export function joined(earlier: CardPatch, later: CardPatch): CardPatch {
  const ratings = new Map<string, Ratings[number]>();
  for (const one of [...(earlier.ratings ?? []), ...(later.ratings ?? [])])
    ratings.set(one.competency, { ...ratings.get(one.competency), ...one });
  return {
    ...earlier,
    ...later,
    ...(ratings.size > 0 ? { ratings: [...ratings.values()] } : {}),
  };
}

export function withEdits<C extends Card>(card: C, edits: CardPatch): C {
  const ratings = new Map(card.ratings.map((one) => [one.competency, one]));
  for (const one of edits.ratings ?? [])
    ratings.set(one.competency, { ...ratingOf(card, one.competency), ...one });
  return { ...card, ...edits, ratings: [...ratings.values()] };
}

export function ratingOf(card: Card, competency: string): Rating {
  const found = card.ratings.find((one) => one.competency === competency);
  return found ?? { competency, rating: null, not_assessed: false, evidence: '' };
}

// What its author thinks now: the original under all amendments.
export function latest<C extends Card>(card: C): C {
  return card.amendments.reduce((now, { at: _at, reason: _reason, ...edits }) => withEdits(now, edits), card);
}

// Only what differs, each rating whole: an amendment is also read without the original beside it.
export function changes(before: Card, after: Card): Omit<CardPatch, 'private_note'> {
  const ratings = after.ratings.filter((one) => {
    const was = ratingOf(before, one.competency);
    const same = one.rating === was.rating && one.not_assessed === was.not_assessed;
    return !same || one.evidence !== was.evidence;
  });
  const { recommendation, summary } = after;
  return {
    ...(ratings.length > 0 ? { ratings } : {}),
    ...(recommendation !== before.recommendation ? { recommendation } : {}),
    ...(summary !== before.summary ? { summary } : {}),
  };
}

// What stands in the way of submitting, with the same names of fields as the server has for them.
export function gaps(
  card: Card,
  competencies: readonly Competency[],
  quotes: readonly { competency: string }[] = [],
): FieldProblem[] {
  const found = competencies.flatMap(({ id }): FieldProblem[] => {
    const { rating, not_assessed, evidence } = ratingOf(card, id);
    if (not_assessed) return [];
    if (rating === null) return [{ field: `ratings.${id}`, detail: s.noLevel }];
    if (evidence.trim() !== '' || quotes.some((one) => one.competency === id)) return [];
    return [{ field: `ratings.${id}.evidence`, detail: s.noEvidence }];
  });
  if (card.recommendation) return found;
  return [...found, { field: 'recommendation', detail: s.noRecommendation }];
}

// Says of every competency without a level that it was not assessed.
export function restUnassessed(card: Card, competencies: readonly Competency[]): Ratings {
  return competencies
    .map(({ id }) => ratingOf(card, id))
    .filter((one) => one.rating === null && !one.not_assessed)
    .map(({ competency }) => ({ competency, rating: null, not_assessed: true }));
}

// The server counts the ratings that were sent; here they are called by their competency.
export function fieldOf(field: string, sent: CardPatch): string {
  return field.replace(/^ratings\[(\d+)\]/, (whole, n: string) => {
    const competency = sent.ratings?.[Number(n)]?.competency;
    return competency ? `ratings.${competency}` : whole;
  });
}

export function quoted(words: string, at: Time | null): string {
  const quote = t.quoted({ text: words.trim().replace(/\s+/g, ' ') });
  return at ? `${quote} (${clock(at)})` : quote;
}

// On a line of its own; what stands there already is not said twice.
export function withQuote(evidence: string, quote: string): string {
  if (evidence.includes(quote)) return evidence;
  return evidence.trim() === '' ? quote : `${evidence.trimEnd()}\n${quote}`;
}
