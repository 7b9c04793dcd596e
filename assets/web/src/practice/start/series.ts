// Practices that a list could not tell apart, such as the daily ones for a job.
import type { PracticeSummary } from '../api/start.ts';

// Each series is in the place of its first practice, and keeps the order.
export function inSeries(practices: readonly PracticeSummary[]): PracticeSummary[][] {
  const series = new Map<string, PracticeSummary[]>();
  for (const practice of practices) {
    const { title, style, state } = practice;
    const key = JSON.stringify([title, style ?? 'coached', state === 'finished']);
    series.set(key, [...(series.get(key) ?? []), practice]);
  }
  return [...series.values()];
}
