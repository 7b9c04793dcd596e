// Chooses what the library offers before a search.
import type { KitEdit } from '../../../kits/edit.ts';
import type { LibraryQuestion } from '../library.ts';
import { hasQuestion } from './structure.ts';

// Further questions for a line are one Swap away.
const PER_LINE = 2;

export interface Suggestion {
  entry: LibraryQuestion;
  // The line of the ad that it would cover, or empty.
  line: string;
}

// First the questions for lines of the ad that the kit does not cover, line by line. Then those of
// the trade, and then those for any job, taking the competencies in turn.
export function suggestionsFor(kit: KitEdit, all: readonly LibraryQuestion[]): Suggestion[] {
  const used = all.filter(({ question }) => hasQuestion(kit, question));
  const covered = new Set(used.flatMap(({ ad_lines }) => ad_lines));
  const byLine = new Map<string, Suggestion[]>();
  const turns = new Map<string, number>();
  const rest: (Suggestion & { turn: number })[] = [];
  for (const entry of all.filter((one) => !used.includes(one))) {
    const line = entry.ad_lines.find((one) => !covered.has(one)) ?? '';
    const others = byLine.get(line) ?? [];
    if (line && others.length < PER_LINE) {
      byLine.set(line, [...others, { entry, line }]);
    } else {
      const turn = (turns.get(entry.competency.name) ?? 0) + 1;
      turns.set(entry.competency.name, turn);
      rest.push({ entry, line: '', turn: entry.kit_title ? 0 : turn });
    }
  }
  return [...[...byLine.values()].flat(), ...rest.sort((a, b) => a.turn - b.turn)];
}
