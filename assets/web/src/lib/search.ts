// Compares text as the server's search does. Both pass the cases in `tests/golden/search.json`.
const IGNORED =
  /['`´‘’′·\u02b9-\u02bf\u0640]|[\u0300-\u036f\u1dc0-\u1dff\u05b0-\u05bd\u05c1\u05c2\u064b-\u065f\u0670]|\p{Cf}/gu;
// Letters that Unicode does not decompose, each followed by its replacement.
const PLAIN = new Map(
  'ßss æae œoe þth łl øo ɔo đd ðd ɗd ɖd ħh ıi ɨi ŧt ŋn ɲn əe ǝe ɛe ɓb ƙk ςσ'
    .split(' ')
    .map((pair) => [pair.charAt(0), pair.slice(1)]),
);
const SPACES = /[\s\u2010-\u2015\u2212-]+/g;
// A vowel with the "e" that may stand for its dots, or any one character.
const LETTER = /[aou]e(?=[b-df-hj-np-z])|[^]/gu;
// Arabic letters that writers and keyboards exchange.
const ALIKE = ['ةه', 'يىی', 'كک', 'اٱ'];
// A name may or may not have a space after these.
const BEFORE_OPTIONAL_SPACE = /([\p{sc=Han}\p{sc=Hangul}\u3041-\u30fc]|عبد|ابو)$/u;
const KANA_OFFSET = 0x60;

// Lower case, without accents and apostrophes.
export function foldLetters(text: string): string {
  const bare = text.replace(IGNORED, '').normalize('NFKD').toLowerCase().replace(IGNORED, '');
  return bare.replace(/[^ -~]/g, (letter) => PLAIN.get(letter) ?? letter);
}

// The same, with one space for each run of spaces and dashes.
export function fold(text: string): string {
  return foldLetters(text).replace(SPACES, ' ').trim();
}

// Finds a folded phrase in folded text, in any of its spellings. `between` is a pattern for what
// may stand between its letters.
export function spellings(phrase: string, between = ''): RegExp {
  const parts = [...phrase.matchAll(LETTER)].map(({ 0: letter, index }) => {
    const mayHaveSpace = BEFORE_OPTIONAL_SPACE.test(phrase.slice(0, index));
    if (letter === ' ') return mayHaveSpace ? ' *' : ' +';
    const isLast = index + letter.length === phrase.length;
    // "qu", "au", "eu" and "ou" have no umlaut on their second letter.
    const isSecond = /[qaeo]/.test(phrase.charAt(index - 1));
    if (/^[aou]/.test(letter) && !isLast && !isSecond) return `${letter.charAt(0)}e?`;
    return (mayHaveSpace ? ' ?' : '') + alternatives(letter);
  });
  return new RegExp(parts.join(between), 'g');
}

function alternatives(letter: string): string {
  const shift = /[ぁ-ゖ]/.test(letter) ? KANA_OFFSET : /[ァ-ヶ]/.test(letter) ? -KANA_OFFSET : 0;
  const group = shift
    ? letter + String.fromCharCode(letter.charCodeAt(0) + shift)
    : ALIKE.find((letters) => letters.includes(letter));
  return group ? `[${group}]` : letter.replace(/[$()*+.?[\\\]^{|}]/, '\\$&');
}

// A test of whether a text contains each word of the query, in any order.
export function matcher(query: string): (text: string) => boolean {
  const words = fold(query).split(/[ ,;"<>()]/);
  const patterns = words.map((word) => spellings(word));
  return (text) => {
    const folded = fold(text);
    return patterns.every((pattern) => folded.search(pattern) >= 0);
  };
}

// Where the results of `spellings` match, as offsets into the original text.
export function findAll(text: string, patterns: readonly RegExp[]): { from: number; to: number }[] {
  const whole = fold(text);
  const present = patterns.filter((pattern) => whole.search(pattern) >= 0);
  if (present.length === 0) return [];
  const places: { from: number; to: number }[] = [];
  let folded = '';
  // An accent stays with its letter.
  for (const { 0: letter, index: from } of text.matchAll(/[^]\p{M}*/gu)) {
    folded += foldLetters(letter).replace(SPACES, ' ');
    while (places.length < folded.length) places.push({ from, to: from + letter.length });
  }
  return present
    .flatMap((pattern) => [...folded.matchAll(pattern)])
    .map(({ 0: found, index }) => ({
      from: places[index]?.from ?? 0,
      to: places[index + found.length - 1]?.to ?? 0,
    }));
}
