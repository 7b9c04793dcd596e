// An estimate with its confidence interval, as text.
import type { Estimate } from '../../api/hiring.ts';
import { insights as s } from '#messages';

export function withInterval(estimate: Estimate, format: (value: number) => string): string {
  const { value, low, high } = estimate;
  if (value === null) return s.unknown;
  if (low === null || high === null) return format(value);
  return s.interval({ value: format(value), low: format(low), high: format(high) });
}

// Agreement opens on this many interviews: enough for narrow intervals, and about how people rate now.
export const LATEST_INTERVIEWS = 200;

// The size of a difference between ratings, to one decimal.
export function levelsApart(difference: number): number {
  return Math.round(Math.abs(difference) * 10) / 10;
}
