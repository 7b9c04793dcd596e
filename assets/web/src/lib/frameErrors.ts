// Words a refused socket frame by its code and type.
import { errorText as text } from '#messages';
import { explainCode } from './errors.ts';
import { lookUp } from './names.ts';

export function explainFrame(code: string, frameType = ''): string {
  const own = lookUp(lookUp<Record<string, string>>(text.byFrame, frameType) ?? {}, code);
  return own ?? explainCode({ status: 0, code, detail: '' }).message;
}
