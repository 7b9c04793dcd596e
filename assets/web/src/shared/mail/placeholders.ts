// Fills, checks and compares the texts of email templates.
import type { EmailText } from '../api/mail.ts';
import { emailText } from '#messages';
import { alternatives } from '../../formats.ts';

// Placeholders without a value, and those inside a value, stay as they are.
export function fill({ subject, text }: EmailText, values: Record<string, string>): EmailText {
  const known = new Map(Object.entries(values));
  const replace = (template: string): string =>
    template.replace(/\{(\w+)\}/g, (whole, name: string) => known.get(name) ?? whole);
  return { subject: replace(subject), text: replace(text) };
}

export function isSame(a: EmailText, b: EmailText): boolean {
  return a.subject === b.subject && a.text === b.text;
}

// Braces around a few words, a brace without its partner, or words in square brackets.
const SUSPECT = /\{+[\p{L}\d_ .-]{1,40}\}+|\{\w{1,40}|\w{1,40}\}|\[[\w -]{1,40}\]/gu;
const letters = (text: string): string => text.toLowerCase().replace(/[^a-z]/g, '');

function unknownPlaceholder(typed: string, names: readonly string[]): string {
  return emailText.unknown({ typed, placeholders: alternatives(names.map((name) => `{${name}}`)) });
}

// The error for the first would-be placeholder that `fill` would leave in the email.
export function checkPlaceholders(text: string, known: readonly string[]): string | undefined {
  for (const [typed] of text.matchAll(SUSPECT)) {
    if (known.some((name) => typed === `{${name}}`)) continue;
    const meant = known.find((name) => letters(name) === letters(typed));
    if (meant) return unknownPlaceholder(typed, [meant]);
    if (typed.startsWith('{') && typed.endsWith('}')) return unknownPlaceholder(typed, known);
  }
  return undefined;
}
