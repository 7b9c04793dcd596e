// Finds words in an interview, whatever their case, accents or apostrophes.
import type { TextRange } from '../rating/passage.ts';
import type { Block, Section } from './sections.ts';

export interface Match extends TextRange {
  section: Section;
  block: Block;
}

export function search(sections: readonly Section[], query: string): Match[] {
  const wanted = folded(query.trim()).replace(/ +/g, ' ');
  const matches: Match[] = [];
  if (wanted === '') return matches;
  // The mark of a doubtful word does not interrupt a phrase.
  const literals = Array.from(wanted, (char) => char.replace(/[$()*+.?[\\\]^{|}]/, '\\$&'));
  const pattern = new RegExp(literals.join('(?:\\[\\?\\])?'), 'g');
  for (const section of sections) {
    for (const block of section.blocks) {
      for (const { index: from, 0: found } of folded(block.text).matchAll(pattern))
        matches.push({ section, block, from, to: from + found.length });
    }
  }
  return matches;
}

// Keeps the length, so that offsets also hold in the original.
function folded(text: string): string {
  return text
    .replace(/[À-ɏḀ-ỿ]/g, (letter) => letter.normalize('NFD').charAt(0))
    .replace(/[‘’]/g, "'")
    .replace(/[^\S ]/g, ' ')
    .toLowerCase();
}
