// The menu entries that download a table as a workbook or as CSV, in the page's language.
import { exportText } from '#messages';
import type { Schemas } from '../../lib/api/schemas.ts';
import { locale } from '../../lib/locale.ts';

export interface SheetFile {
  format: 'xlsx' | 'csv';
  language: Schemas['Language'];
  separator: 'comma' | 'semicolon';
}

interface Download {
  label: string;
  href: string;
  download: true;
}

export function exportActions(url: (file: SheetFile) => string): Download[] {
  const language = locale.language as Schemas['Language'];
  // Excel splits a CSV file at commas only in English, and in Spanish with a decimal point (Mexico).
  const hasPoint = (0.5).toLocaleString(locale.tag).includes('.');
  const separator = language === 'en' || (language === 'es' && hasPoint) ? 'comma' : 'semicolon';

  return (['xlsx', 'csv'] as const).map((format) => ({
    label: exportText[format],
    href: url({ format, language, separator }),
    download: true,
  }));
}
