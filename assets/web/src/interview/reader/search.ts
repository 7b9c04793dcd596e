// Finds words in an interview, whatever their case, accents or apostrophes.
import type { TextRange } from '../rating/passage.ts';
import type { Block, Section } from './sections.ts';
import { findAll, fold, spellings } from '../../lib/search.ts';

export interface Match extends TextRange {
  section: Section;
  block: Block;
}

export function search(sections: readonly Section[], query: string): Match[] {
  const wanted = fold(query);
  if (wanted === '') return [];
  // The mark of a doubtful word does not interrupt a phrase.
  const patterns = [spellings(wanted, '(?:\\[\\?\\])?')];
  return sections.flatMap((section) =>
    section.blocks.flatMap((block) =>
      findAll(block.text, patterns).map((range) => ({ section, block, ...range })),
    ),
  );
}
