// The languages of pages and emails, which the server lists.
import { capitalised } from '../../formats.ts';
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';

export type Language = Schemas['Language'];
export type LanguageEntry = Schemas['LanguageResponse'];

export async function loadLanguages(): Promise<LanguageEntry[]> {
  return (await http.get('/languages')).items;
}

// "Deutsch", so that people find their language on a page that they cannot read.
export function nativeName(language: Language): string {
  const names = new Intl.DisplayNames(language, { type: 'language' });
  return capitalised(names.of(language) ?? language);
}
