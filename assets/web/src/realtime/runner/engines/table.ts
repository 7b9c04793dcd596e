// Prints the rows of a SQL query as a text table.
import type { Value } from 'sql.js';
import { runnerText as t } from '../outputText.ts';

/** A longer value is printed whole, but does not widen its column. */
const COLUMN_WIDTH_MAX = 60;

export interface Table {
  columns: string[];
  rows: Value[][];
}

/** An integer is read as a `bigint`, and a real as a `number`. */
export const isNumeric = (value: Value) => typeof value === 'number' || typeof value === 'bigint';

/** Fifteen digits hide rounding errors, and the point tells a real from an integer. */
function realText(value: number): string {
  return String(Number(value.toPrecision(15))).replace(/^-?\d+(?=e|$)/, '$&.0');
}

export function cellText(value: Value): string {
  if (value instanceof Uint8Array) return t.sql.bytes(value.length);
  if (typeof value === 'number') return realText(value);
  return value === null ? 'NULL' : String(value).replaceAll('\n', '\\n');
}

export function tableText({ columns, rows }: Table): string {
  const widths = columns.map((name, at) => {
    const lengths = rows.map((row) => cellText(row[at] ?? null).length);
    return Math.min(Math.max(name.length, ...lengths), COLUMN_WIDTH_MAX);
  });
  const pad = (value: Value, at: number) =>
    cellText(value)[isNumeric(value) ? 'padStart' : 'padEnd'](widths[at] ?? 0);
  const line = (row: Value[]) => row.map(pad).join(' | ').trimEnd();
  const rule = widths.map((width) => '-'.repeat(width)).join('-+-');
  return [line(columns), rule, ...rows.map(line), t.sql.rows(rows.length), ''].join('\n');
}
