// Candidates read a round's title, so the default ones follow the position's language.
import { formText, openingText } from '#messages';
import type { LanguageEntry } from '../../shared/languages/languages.ts';

// A title that the user wrote stays.
export function titleIn(title: string, language: string | undefined, all: LanguageEntry[]): string {
  const own = { interview_title: formText.create.round, phone_screen_title: openingText.screen };
  const kinds = Object.keys(own) as (keyof typeof own)[];
  const kind = kinds.find((key) => [own, ...all].some((titles) => titles[key] === title));
  const wanted = all.find((entry) => entry.language === language);
  return kind && wanted ? wanted[kind] : title;
}
