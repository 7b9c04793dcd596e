// Finds the words of a search in a text. Like the server, it ignores case, accents and apostrophes.
import { findAll, fold, spellings } from '../../lib/search.ts';

export interface TextPart {
  text: string;
  isMatch: boolean;
}

const WORD = /[\p{L}\p{N}][\p{L}\p{M}\p{N}+#]*/gu;
// A match starts a word, except in scripts that are written without spaces.
const INSIDE_WORD = /[\p{sc=Latin}\p{sc=Cyrillic}\p{sc=Greek}\p{N}]/u;

export function highlight(text: string, search: string): TextPart[] {
  const patterns = (fold(search).match(WORD) ?? []).map((word) => spellings(word));
  const found = findAll(text, patterns).filter(
    ({ from }) => !INSIDE_WORD.test(text.charAt(from - 1)),
  );
  const parts: TextPart[] = [];
  let end = 0;
  for (const { from, to } of found.sort((a, b) => a.from - b.from || b.to - a.to)) {
    if (from > end) parts.push({ text: text.slice(end, from), isMatch: false });
    if (to > end) parts.push({ text: text.slice(Math.max(from, end), to), isMatch: true });
    end = Math.max(end, to);
  }
  return end < text.length ? [...parts, { text: text.slice(end), isMatch: false }] : parts;
}
