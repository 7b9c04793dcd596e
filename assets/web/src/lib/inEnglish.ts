// Marks the name of something that exists only in English. An English page does not need that.
import { englishOnly } from '#messages';
import { locale } from './locale.ts';

export function inEnglish(name: string): string {
  return locale.language === 'en' ? name : englishOnly.named({ name });
}
