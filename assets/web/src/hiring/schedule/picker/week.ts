// The days and half hours of the picker's week, and its times in words.
import { dateFormat } from '../../../formats.ts';
import { momentOf, wallOf } from '../../../positions/zone.ts';
import { addDays, DAY_MINUTES, isDate, minutesOf, timeOf } from '../../availability/times.ts';
import { MINUTE_MS, type Span } from './busy.ts';

export const CELL_MINUTES = 30;
// The start of each row, in minutes since local midnight.
export const ROWS = Array.from({ length: DAY_MINUTES / CELL_MINUTES }, (_, n) => n * CELL_MINUTES);

// A date field reports the years 0002, 0020 and 0202 while 2027 is typed.
export function isPlausible(date: string): boolean {
  return isDate(date) && date >= '2000' && date < '2200';
}

// Monday is 1.
export const weekdayOf = (date: string): number => new Date(date).getUTCDay() || 7;

export const mondayOf = (date: string): string => addDays(date, 1 - weekdayOf(date));

export function weekOf(date: string): string[] {
  return [0, 1, 2, 3, 4, 5, 6].map((n) => addDays(mondayOf(date), n));
}

export const isoOf = (at: number): string => new Date(at).toISOString();

export function localTime(at: number, zone: string): { date: string; time: string } {
  return wallOf(isoOf(at), zone);
}

// The same moment on the clock of another zone. A time that is only partly typed stays as it is.
export function inZone(
  { date, time }: { date: string; time: string },
  from: string,
  to: string,
): { date: string; time: string } {
  const moment = from !== to && isPlausible(date) ? momentOf(date, time, from) : null;
  return moment ? wallOf(moment.at, to) : { date, time };
}

// Null for a time that the clocks skip.
export function instantOf(date: string, minute: number, zone: string): number | null {
  const moment = momentOf(date, timeOf(minute), zone);
  return moment && moment.clock !== 'skipped' ? Date.parse(moment.at) : null;
}

// A local date, which has 23 or 25 hours when the clocks change.
export function daySpan(date: string, zone: string): Span {
  const midnight = (day: string): number => Date.parse(momentOf(day, '00:00', zone)?.at ?? '');
  return { from: midnight(date), until: midnight(addDays(date, 1)) };
}

// Where a span lies on a date's clock, in minutes since midnight.
export function onClock(span: Span, date: string, zone: string): Span {
  const minutes = (at: number): number => {
    const local = localTime(at, zone);
    if (local.date === date) return minutesOf(local.time);
    return local.date < date ? 0 : DAY_MINUTES;
  };
  const from = minutes(span.from);
  // When the clocks go back, a span can end at an earlier time than it began.
  return { from, until: Math.max(from, minutes(span.until)) };
}

export function clockText(at: number, timeZone: string): string {
  return dateFormat({ timeStyle: 'short', timeZone }).format(at);
}

// "9 AM" or "09:00".
export function axisText(minute: number): string {
  const hour = dateFormat({ hour: 'numeric', timeZone: 'UTC' });
  const at = minute * MINUTE_MS;
  return hour.resolvedOptions().hour12 ? hour.format(at) : clockText(at, 'UTC');
}

export function dayText(date: string): string {
  const options = { weekday: 'long', day: 'numeric', month: 'long', timeZone: 'UTC' } as const;
  return dateFormat(options).format(Date.parse(date));
}

// The year is named unless it is this one.
export function daysText(first: string, last: string): string {
  const isThisYear = first.startsWith(String(new Date().getFullYear()));
  const year = isThisYear ? {} : ({ year: 'numeric' } as const);
  const format = dateFormat({ day: 'numeric', month: 'long', timeZone: 'UTC', ...year });
  return format.formatRange(Date.parse(first), Date.parse(last));
}
