// Quotes a text that may contain quotes, as a sentence of feedback does.
import { t } from '#messages';

export function quoted(text: string): string {
  return t.quoted({ text: text.replaceAll('“', '‘').replaceAll('”', '’') });
}
