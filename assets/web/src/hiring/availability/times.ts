// Local dates (`2027-03-22`) and times of day (`09:30`), which belong to no time zone.
import { dateFormat } from '../../formats.ts';
import { availability } from '#messages';
import type { DailyHours } from './api.ts';

export const DAY_MINUTES = 24 * 60;
const MINUTE_MS = 60_000;

const format = (options: Intl.DateTimeFormatOptions): Intl.DateTimeFormat =>
  dateFormat({ ...options, timeZone: 'UTC' });
const CLOCK = format({ timeStyle: 'short' });
const HOUR = format({ hour: 'numeric' });
const DATE = format({ dateStyle: 'medium' });
const DAY_OF_MONTH = format({ day: 'numeric' });
const WEEKDAY = { long: format({ weekday: 'long' }), short: format({ weekday: 'short' }) };

export function minutesOf(time: string): number {
  return Number(time.slice(0, 2)) * 60 + Number(time.slice(3, 5));
}

export function timeOf(minutes: number): string {
  return minutes >= DAY_MINUTES
    ? '24:00'
    : new Date(minutes * MINUTE_MS).toISOString().slice(11, 16);
}

export function isOrdered({ from, to }: DailyHours): boolean {
  return from !== '' && from < to;
}

export function isDate(text: string): boolean {
  return /^\d{4}-\d\d-\d\d$/.test(text) && !Number.isNaN(Date.parse(text));
}

export function addDays(date: string, days: number): string {
  return new Date(Date.parse(date) + days * DAY_MINUTES * MINUTE_MS).toISOString().slice(0, 10);
}

export function timeRange(from: number, to: number): string {
  // A range that ends on the next day would be written with its dates.
  if (to >= DAY_MINUTES) return `${CLOCK.format(from * MINUTE_MS)} – ${CLOCK.format(0)}`;
  return CLOCK.formatRange(from * MINUTE_MS, to * MINUTE_MS);
}

export function hourName(hour: number): string {
  return HOUR.format(hour * 60 * MINUTE_MS);
}

export function dateRange(from: string, until: string): string {
  return DATE.formatRange(Date.parse(from), Date.parse(until));
}

export function dayName(date: string): { weekday: string; day: string } {
  const at = Date.parse(date);
  return { weekday: WEEKDAY.short.format(at), day: DAY_OF_MONTH.format(at) };
}

// Monday is 1, as 1 January 2024 was.
export function weekdayName(day: number, length: 'long' | 'short'): string {
  return WEEKDAY[length].format(Date.UTC(2024, 0, day));
}

// The errors of a first day and an optional last day.
export function checkDates(from: string, last: string, today: string): Record<string, string> {
  const s = availability.exceptions;
  const until = last || from;
  if (!isDate(from)) return { from: s.noDate };
  if (!isDate(until)) return { until: s.noDate };
  if (until < from) return { until: s.order };
  return until < today ? { [last ? 'until' : 'from']: s.past } : {};
}
