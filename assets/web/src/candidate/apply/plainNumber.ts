// Turns a number as people write it, such as "£31,000" or "2,5", into the decimal that the API takes.
import { number } from '../../formats.ts';
import { locale } from '../../lib/locale.ts';

// A double holds this many digits exactly, so filters compare what the applicant wrote.
const DIGITS_MAX = 15;
const CHARS_MAX = 60;
// Each captures the whole part and the fraction. The first that fits decides.
const NOTATIONS = [
  /^([1-9]\d{0,2}(?:,\d{3})+|[1-9]\d?(?:,\d\d)+,\d{3})(?:\.(\d+))?$/,
  /^([1-9]\d{0,2}(?:\.\d{3})+)(?:,(\d+))?$/,
  /^([1-9]\d{0,2}(?:[ '’]\d{3})+)(?:[.,](\d+))?$/,
  /^(\d+|(?=[.,]))(?:[.,](\d+))?$/,
];
// "3.750" is a salary in German and a grade in English, so the page's decimal mark is unclear
// before three digits. The other mark separates thousands.
const AMBIGUOUS = /^[1-9]\d{0,2}([.,])\d{3}$/;
const AMOUNT = /^([-−]?)(?:\p{Sc} ?)?([\d.,'’ ]+?) ?(k?) ?\p{Sc}?$/iu;

export const decimalMark = (): string => (locale.language === 'en' ? '.' : number(0.5).charAt(1));

// Null for anything but one number with one reading.
export function plainNumber(typed: string): string | null {
  const text = typed
    .trim()
    .replace(/\s/g, ' ')
    .replace(/[٠-٩۰-۹０-９]/g, (digit) => String(digit.charCodeAt(0) % 16));
  if (text.length > CHARS_MAX) return null;
  const [, minus, digits = '', thousands] = AMOUNT.exec(text) ?? [];
  const parts = NOTATIONS.map((notation) => notation.exec(digits)).find(Boolean);
  if (!parts || AMBIGUOUS.exec(digits)?.[1] === decimalMark()) return null;
  const [, grouped = '', decimals = ''] = parts;
  const shift = thousands ? 3 : 0;
  const shifted = grouped.replace(/\D/g, '') + decimals.slice(0, shift).padEnd(shift, '0');
  const whole = shifted.replace(/^0+/, '') || '0';
  const fraction = decimals.slice(shift).replace(/0+$/, '');
  if (whole.length + fraction.length > DIGITS_MAX) return null;
  return (minus ? '-' : '') + whole + (fraction && `.${fraction}`);
}
