// Short dates and durations for dense lists.
import { capitalised, clock, date, dateFormat, numberFormat, relativeDay } from '../../formats.ts';
import { boardText } from '#messages';

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;
// Further away than this, a date without its year is ambiguous.
const NEAR_DAYS = 180;
const DAY = { weekday: 'short', day: 'numeric', month: 'short' } as const;

const midnight = (time: string | number): number => new Date(time).setHours(0, 0, 0, 0);

// "Today", "Tomorrow" or "Mon 21 Dec".
export function nearDay(time: string, now: number = Date.now()): string {
  // Rounded, because a day with a clock change is not 24 hours long.
  const days = Math.round((midnight(time) - midnight(now)) / DAY_MS);
  if (Math.abs(days) > NEAR_DAYS) return date(time);
  if (Math.abs(days) > 1) return dateFormat(DAY).format(new Date(time));
  return capitalised(relativeDay(days));
}

export function nearTime(time: string): string {
  return `${nearDay(time)}, ${clock(time)}`;
}

// The time of day matters until the day is over.
export function interviewTime(time: string): string {
  return midnight(time) < midnight(Date.now()) ? nearDay(time) : nearTime(time);
}

// "5 min", "4 hr" or "2 days".
export function elapsed(time: string, now: number = Date.now()): string {
  const passed = now - Date.parse(time);
  if (passed < MINUTE_MS) return boardText.list.justNow;
  const format = (unit: string, length: number): string =>
    numberFormat({ style: 'unit', unit }).format(Math.floor(passed / length));
  if (passed >= DAY_MS) return format('day', DAY_MS);
  return passed >= HOUR_MS ? format('hour', HOUR_MS) : format('minute', MINUTE_MS);
}
