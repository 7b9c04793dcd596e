// How an interview takes place: by video, by phone or on site.
import type { Schemas } from '../../lib/api/schemas.ts';

export type Format = Schemas['InterviewFormat'];

// A link that dials a number as people write it. Null if the text may be more than one number.
export function dialLink(phone: string): string | null {
  // A trunk prefix in brackets is not dialled after a country code.
  const written = phone.normalize('NFKC').replace(/^(\+\d+\s*)\(0\)/, '$1');
  const number = written.replace(/[\s()./\p{Pd}\p{Cf}]/gu, '');
  const [, main, extension] = /^(\+?\d{3,15})(?:,?(?:x|ext)(\d+))?$/i.exec(number) ?? [];
  return main ? `tel:${main}${extension ? `;ext=${extension}` : ''}` : null;
}
