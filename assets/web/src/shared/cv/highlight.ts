// Finds the words of a search in a text. Like the server, it ignores case, accents and apostrophes.
export interface TextPart {
  text: string;
  isMatch: boolean;
}

const IGNORED = /[\u0300-\u036f]|[\u064b-\u065f]|['’\u00ad]/g;
// Letters that Unicode does not decompose.
const PLAIN: Record<string, string> = {
  ß: 'ss',
  æ: 'ae',
  œ: 'oe',
  þ: 'th',
  ł: 'l',
  ø: 'o',
  đ: 'd',
  ð: 'd',
  ı: 'i',
  ς: 'σ',
};
const WORD = /[\p{L}\p{N}][\p{L}\p{M}\p{N}+#]*/gu;
// A match starts a word, except in scripts that are written without spaces.
const INSIDE_WORD = /[\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{N}]/u;

export function fold(text: string): string {
  const bare = text.normalize('NFKD').toLowerCase().replace(IGNORED, '');
  return bare.replace(/[^ -~]/g, (letter) => PLAIN[letter] ?? letter);
}

export function highlight(text: string, search: string): TextPart[] {
  const words = fold(search).match(WORD);
  if (!words) return [{ text, isMatch: false }];
  const letters = [...text].map((letter) => ({ letter, plain: fold(letter) }));
  const folded = letters.map(({ plain }) => plain).join('');
  const matched = new Uint8Array(folded.length);
  for (const word of words) {
    for (let at = folded.indexOf(word); at >= 0; at = folded.indexOf(word, at + 1)) {
      if (!INSIDE_WORD.test(folded[at - 1] ?? '')) matched.fill(1, at, at + word.length);
    }
  }
  const parts: TextPart[] = [];
  let offset = 0;
  for (const { letter, plain } of letters) {
    const last = parts.at(-1);
    const isMatch = plain !== '' && matched[offset] === 1;
    // An accent stays with its letter.
    if (last && (last.isMatch === isMatch || plain === '')) last.text += letter;
    else parts.push({ text: letter, isMatch });
    offset += plain.length;
  }
  return parts;
}
