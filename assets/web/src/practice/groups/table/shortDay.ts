// A day in as few characters as a table allows: the year appears only if it is not this one.
import { date, dateFormat } from '../../../formats.ts';

export function shortDay(time: string): string {
  const at = new Date(time);
  if (at.getFullYear() !== new Date().getFullYear()) return date(time);

  return dateFormat({ day: 'numeric', month: 'short' }).format(at);
}
