// Calendar days as "YYYY-MM-DD", which belong to no time zone.
import { dailyText } from '#messages';
import { dateFormat, relativeDay } from '../../formats.ts';

export function longDay(day: string): string {
  return dateFormat({ dateStyle: 'full', timeZone: 'UTC' }).format(new Date(day));
}

export function interviewIn(days: number): string {
  return dailyText.interview({ isPast: days < 0, relativeDay: relativeDay(days) });
}

export function hasPassed(day: string): boolean {
  return new Date(`${day}T23:59:59`).getTime() < Date.now();
}
