// The wording of an application page's closing date.
import { applyText } from '#messages';
import { day } from '../../formats.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import { zoneName } from '../schedule/cityName.ts';

export type ClosingDate = Schemas['ClosingDate'];

export const hasPassed = ({ ends_at }: ClosingDate): boolean => Date.parse(ends_at) <= Date.now();

export function describeClosing(
  { date, time_zone }: Omit<ClosingDate, 'ends_at'>,
  isOver: boolean,
): string {
  const text = isOver ? applyText.closedOn : applyText.closesOn;
  return text({ date: day(date), zone: zoneName(time_zone) });
}
