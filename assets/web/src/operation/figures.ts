// Sizes and times as a person says them.
import { dateFormat, number, numberFormat } from '../formats.ts';
import { operation } from '#messages';

const SIZES = ['byte', 'kilobyte', 'megabyte', 'gigabyte', 'terabyte'] as const;

export function bytes(value: number): string {
  const step = Math.min(SIZES.length - 1, Math.floor(Math.log10(Math.max(1, value)) / 3));
  const size = value / 1000 ** step;
  const maximumFractionDigits = size < 10 ? 1 : 0;
  const style = { style: 'unit', unit: SIZES[step], unitDisplay: 'short', maximumFractionDigits } as const;
  return numberFormat(style).format(size);
}

export function milliseconds(value: number): string {
  if (value >= 1000) return operation.seconds({ value: number(value / 1000) });
  return operation.milliseconds({ value: number(value < 10 ? value : Math.round(value)) });
}

// A time of the day to the second: for what changes every few of them.
export function exactClock(time: string): string {
  return dateFormat({ timeStyle: 'medium' }).format(new Date(time));
}
