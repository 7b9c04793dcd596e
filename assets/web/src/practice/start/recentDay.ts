// A day as people name it: "Today", "Yesterday", "Mon 21 Dec", and with its year if that is past.
import { capitalised, date, dateFormat, relativeDay } from '../../formats.ts';

const DAY_MS = 86_400_000;
const WEEKDAY = dateFormat({ weekday: 'long' });
const THIS_YEAR = dateFormat({
  weekday: 'short',
  day: 'numeric',
  month: 'short',
});

export function recentDay(time: string, now = new Date()): string {
  const then = new Date(time);
  const days = Math.round((midnight(then) - midnight(now)) / DAY_MS);
  if (days === 0 || days === -1) return capitalised(relativeDay(days));
  return then.getFullYear() === now.getFullYear() ? THIS_YEAR.format(then) : date(time);
}

// The same, but "Monday" within the last week.
export function recentWeekday(time: string, now = new Date()): string {
  const then = new Date(time);
  const daysAgo = Math.round((midnight(now) - midnight(then)) / DAY_MS);
  return daysAgo > 1 && daysAgo < 7 ? capitalised(WEEKDAY.format(then)) : recentDay(time, now);
}

function midnight(time: Date): number {
  return new Date(time).setHours(0, 0, 0, 0);
}
