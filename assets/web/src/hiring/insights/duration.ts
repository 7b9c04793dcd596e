// A mean duration in hours or days, as text.
import { insights } from '#messages';

export function duration(hours: number): string {
  const s = insights.funnel.duration;
  if (hours < 1) return s.short;
  if (hours < 24) return s.hours({ n: Math.round(hours * 10) / 10 });
  return s.days({ n: Math.round(hours / 24) });
}
