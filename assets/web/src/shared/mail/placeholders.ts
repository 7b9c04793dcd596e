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

// Words in square brackets, unless they are the text of a Markdown link.
const BLANK = /\[[^[\]\n]{0,60}\p{L}[^[\]\n]{0,60}\](?!\()|\[[_.… ]{1,60}\]/u;
// A tag at the start of a subject, such as "[Careers]".
const TAG = /^\s*\[[^[\]]*\]/;

// The errors of an email that is about to leave. A template may have blanks for its sender to fill.
export function checkFinished(
  { subject, text }: EmailText,
  known: readonly string[],
): Record<keyof EmailText, string | undefined> {
  const blank = (part: string): string | undefined => {
    const typed = BLANK.exec(part)?.[0];
    return typed && emailText.blank({ typed });
  };
  return {
    subject: checkPlaceholders(subject, known) ?? blank(subject.replace(TAG, '')),
    text: checkPlaceholders(text, known) ?? blank(text),
  };
}
