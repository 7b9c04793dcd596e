// Turns compiled ICU messages into what pages use: a string, or a function of named arguments.
import format, { type CompiledMessage } from 'icu-minify/format';
import { dateFormat, list, numberFormat, pluralRules } from '../../formats.ts';
import { locale } from '../locale.ts';

// An array is shown as a list: "Ada, Ben and Cleo".
export type Argument = string | number | readonly string[];
export type Compiled = CompiledMessage | { [key: string]: Compiled };

const OPTIONS: Parameters<typeof format>[3] = {
  formatters: {
    getDateTimeFormat: (_, options) => dateFormat(options),
    getNumberFormat: (_, options) => numberFormat(options),
    getPluralRules: (_, options) => pluralRules(options),
  },
};

function mapValues<From, To>(
  object: Record<string, From>,
  map: (value: From) => To,
): Record<string, To> {
  return Object.fromEntries(Object.entries(object).map(([key, value]) => [key, map(value)]));
}

export function toMessages(compiled: Compiled): unknown {
  if (typeof compiled === 'string') return compiled;
  if (!Array.isArray(compiled)) return mapValues(compiled, toMessages);
  return (values: Record<string, Argument | boolean>) => {
    const shown = mapValues(values, (value) => (value instanceof Array ? list(value) : value));
    return format(compiled, locale.tag, shown, OPTIONS);
  };
}
