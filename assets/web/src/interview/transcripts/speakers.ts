// Suggests which member a speaker's label in a transcript stands for.
import { fold, spellings } from '../../lib/search.ts';

interface Named {
  person_id: string;
  display_name: string;
}

function words(name: string): string[] {
  return fold(name).match(/[\p{L}\p{N}]+/gu) ?? [];
}

// The only member whose name contains the label or is contained in it, in any order of words, as
// in "Roy, Renée (Sales)". Empty if there is none, or more than one.
export function suggest(label: string, members: readonly Named[]): string {
  const given = words(label);
  const within = (few: string[], many: string[]): boolean =>
    few.length > 0 &&
    few.every((word) => many.some((other) => spellings(word).exec(other)?.[0] === other));
  const matches = members.filter(({ display_name }) => {
    const name = words(display_name);
    return within(given, name) || within(name, given);
  });
  return matches.length === 1 ? (matches[0]?.person_id ?? '') : '';
}
