// The server stores its own sources, reasons and comments in English, among those that people typed.
import { storedValueText as s } from '#messages';
import { lookUp } from '../../lib/names.ts';

const TRANSLATIONS = {
  'Application page': s.applicationPage,
  'Earlier application': s.earlierApplication,
  'Position closed': s.positionClosed,
  'From an earlier application. The candidate agreed on its form.': s.agreedOnForm,
  'From an earlier application. The candidate was asked, and agreed.': s.agreedWhenAsked,
};

export function storedText(text: string | null | undefined): string {
  return text ? (lookUp(TRANSLATIONS, text) ?? text) : '';
}
