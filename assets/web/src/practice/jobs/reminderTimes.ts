// The times of a daily reminder, as "HH:MM" in this browser's time zone, and its calendar file.
import { dateFormat } from '../../formats.ts';
import { deviceStore, type Slot } from '../../lib/storage.ts';

const DAY_MS = 86_400_000;

// The calendar file that was last downloaded on this device. It cannot follow a changed date.
export interface CalendarFile {
  time: string;
  date: string | null;
  // Its last event, in milliseconds.
  until: number;
}

export function calendarFileOf(job: string): Slot<CalendarFile> {
  return deviceStore.slot(`greenroom.reminder.${job}`);
}

export function newCalendarFile(time: string, date: string | null, days: number): CalendarFile {
  const end = date ? new Date(`${date}T${time}`).getTime() : next(time).getTime() + days * DAY_MS;
  return { time, date, until: end - DAY_MS };
}

export function timeText(time: string): string {
  return dateFormat({ timeStyle: 'short', timeZone: 'UTC' }).format(
    new Date(`2000-01-01T${time}Z`),
  );
}

// Whether this time comes again before the day of the interview.
export function comesBefore(time: string, date: string | null): boolean {
  return date === null || next(time) < new Date(`${date}T00:00`);
}

function next(time: string): Date {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  const at = new Date();
  at.setHours(hours, minutes, 0, 0);
  if (at.getTime() <= Date.now()) at.setDate(at.getDate() + 1);
  return at;
}
