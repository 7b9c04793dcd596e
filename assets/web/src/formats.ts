// Dates, numbers and lists in the page's language and the reader's region.
import { locale } from './lib/locale.ts';

// Creating a formatter is slow, so each set of options gets one.
function cached<Options, Formatter>(
  create: (tag: string, options?: Options) => Formatter,
): (options?: Options) => Formatter {
  const made = new Map<string, Formatter>();
  return (options) => {
    const key = locale.tag + JSON.stringify(options);
    const formatter = made.get(key) ?? create(locale.tag, options);
    made.set(key, formatter);
    return formatter;
  };
}

export const dateFormat = cached(
  (tag, options?: Intl.DateTimeFormatOptions) => new Intl.DateTimeFormat(tag, options),
);
export const numberFormat = cached(
  (tag, options?: Intl.NumberFormatOptions) => new Intl.NumberFormat(tag, options),
);
export const pluralRules = cached(
  (tag, options?: Intl.PluralRulesOptions) => new Intl.PluralRules(tag, options),
);
const listFormat = cached((tag, type?: Intl.ListFormatType) => new Intl.ListFormat(tag, { type }));
const relativeFormat = cached((tag) => new Intl.RelativeTimeFormat(tag, { numeric: 'auto' }));
const displayNames = cached(
  (tag, type: Intl.DisplayNamesType = 'region') => new Intl.DisplayNames(tag, { type }),
);
const decimals = (digits: number): Intl.NumberFormatOptions => ({
  minimumFractionDigits: digits,
  maximumFractionDigits: digits,
});

// "Ada, Ben and Cleo".
export function list(items: readonly string[]): string {
  return listFormat().format(items);
}

// "Ada, Ben or Cleo".
export function alternatives(items: readonly string[]): string {
  return listFormat('disjunction').format(items);
}

// "yesterday", "in 3 days".
export function relativeDay(days: number): string {
  return relativeFormat().format(days, 'day');
}

export function regionName(code: string): string {
  return displayNames('region').of(code) ?? code;
}

export function languageName(code: string): string {
  return displayNames('language').of(code) ?? code;
}

// For the start of a line: French and Spanish write weekdays, months and languages in lower case.
export function capitalised(text: string): string {
  return text.replace(/^./u, (first) => first.toLocaleUpperCase(locale.tag));
}

export function dateTime(time: string | null | undefined): string {
  const format = dateFormat({ dateStyle: 'medium', timeStyle: 'short' });
  return time ? format.format(new Date(time)) : '–';
}

export function date(time: string | null | undefined): string {
  return time ? dateFormat({ dateStyle: 'medium' }).format(new Date(time)) : '–';
}

// A day by itself (`2026-11-24`): the same one wherever the browser is.
export function day(day: string): string {
  return dateFormat({ dateStyle: 'medium', timeZone: 'UTC' }).format(new Date(day));
}

export function clock(time: string): string {
  return dateFormat({ timeStyle: 'short' }).format(new Date(time));
}

export function number(value: number): string {
  return numberFormat({ maximumFractionDigits: 1 }).format(value);
}

// Scores and their parts are shown without decimals.
export function whole(value: number): string {
  return number(Math.round(value) || 0);
}

export function points(value: number): string {
  return numberFormat({ ...decimals(1), signDisplay: 'exceptZero' }).format(value);
}

// Three decimals, for statistical thresholds.
export function exact(value: number): string {
  return numberFormat(decimals(3)).format(value);
}

// As many places as mean something where an interval stands beside it.
export function figure(value: number): string {
  return numberFormat(decimals(2)).format(value);
}

export function percent(share: number): string {
  return numberFormat({ style: 'percent', maximumFractionDigits: 0 }).format(share);
}
