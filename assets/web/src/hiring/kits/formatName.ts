// The name of a download format, which says when the file would lack part of the kit.
import type { KitFormat, WholeKit } from '../../api/hiring.ts';
import { kitCodeText, kits as s } from '#messages';

export function formatName(format: KitFormat, kit: WholeKit): string {
  const dropsCode = format === 'csv' && kit.questions.some((question) => question.code);
  return dropsCode ? kitCodeText.withoutCode({ format: s.formats[format] }) : s.formats[format];
}
