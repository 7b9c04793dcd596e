// Spells a written word as it is said, so that "£2.5m" and "two point five million pounds" compare
// as equal. It need not be exact: the search for an echo allows for a few misheard words.

const SMALL = `zero one two three four five six seven eight nine ten eleven twelve thirteen fourteen
  fifteen sixteen seventeen eighteen nineteen`.split(/\s+/);
const TENS = 'twenty thirty forty fifty sixty seventy eighty ninety'.split(' ');
const SCALES = [
  [1e9, 'billion'],
  [1e6, 'million'],
  [1e3, 'thousand'],
  [100, 'hundred'],
] as const;
// A longer number is read digit by digit.
const DIGITS_MAX = 12;

const NAMES: Record<string, string> = {
  '£': 'pounds',
  $: 'dollars',
  '€': 'euros',
  k: 'thousand',
  m: 'million',
  b: 'billion',
  bn: 'billion',
  '%': 'percent',
  '&': 'and',
  '+': 'plus',
  '#': 'sharp',
  '@': 'at',
  '/': 'slash',
  '=': 'equals',
  '°': 'degrees',
  '.': 'dot',
};
const FIGURE = /([£$€])?(\d+(?:,\d{3})*)(?:\.(\d+))?(?:(k|m|bn?)\b)?/g;

// For each written word, what is said for it, in lower case and without punctuation.
export function spokenForms(words: readonly string[]): string[][] {
  const forms = words.map(spokenForm);

  // The currency of "£2.5 million" comes last.
  for (const [at, word] of words.entries()) {
    const [form = [], next = []] = forms.slice(at, at + 2);
    const isScaled = /^[£$€]\d/.test(word) && SCALES.some(([, name]) => name === next[0]);
    if (isScaled) next.splice(1, 0, ...form.splice(-1));
  }
  return forms;
}

function spokenForm(word: string): string[] {
  const spoken = word
    .toLowerCase()
    .replace(/['’]/g, '')
    .replace(/(\d[km%]?)[-–:](?=[£$€]?\d)/g, '$1 to ')
    .replace(FIGURE, (_, currency = '', whole = '', decimals = '', scale = '') =>
      figure(String(currency), String(whole), String(decimals), String(scale)),
    )
    .replace(/[£$€%&+#@/=°]|\.(?=\p{L}{2})/gu, (sign) => ` ${NAMES[sign] ?? ''} `);
  return spoken.match(/[\p{L}\p{N}]+/gu) ?? [];
}

function figure(currency: string, whole: string, decimals: string, scale: string): string {
  const unit = `${NAMES[scale] ?? ''} ${NAMES[currency] ?? ''}`;
  if (currency && !scale && decimals.length === 2) {
    return ` ${integer(whole)} ${unit} and ${cardinal(Number(decimals))} cents `;
  }

  const isYear = !currency && /^(19\d\d|20[1-9]\d)$/.test(whole);
  const amount = isYear ? whole.replace(/\d\d/g, (two) => `${cardinal(+two)} `) : integer(whole);
  return ` ${amount} ${decimals && `point ${byDigit(decimals)}`} ${unit} `;
}

function integer(written: string): string {
  const digits = written.replaceAll(',', '');
  return digits.length > DIGITS_MAX || /^0\d/.test(digits) ? byDigit(digits) : cardinal(+digits);
}

const byDigit = (digits: string): string => digits.replace(/\d/g, (one) => `${cardinal(+one)} `);

function cardinal(number: number): string {
  if (number < SMALL.length) return SMALL[number] ?? '';

  const [size, name] = SCALES.find(([least]) => number >= least) ?? [10, ''];
  const [count, rest] = [Math.floor(number / size), number % size];
  const head = name ? `${cardinal(count)} ${name}` : (TENS[count - 2] ?? '');
  return rest === 0 ? head : `${head} ${name && rest < 100 ? 'and' : ''} ${cardinal(rest)}`;
}
