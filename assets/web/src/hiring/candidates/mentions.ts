// Works out which colleagues a comment names with "@".
import { foldLetters as fold } from '../../lib/search.ts';

interface Named {
  display_name: string;
  email: string | null;
}

export interface Mentions<Person> {
  people: Person[];
  // The names, as typed, that match no colleague, and those that match several.
  unknown: string[];
  ambiguous: string[];
}

// Not the "@" of an email address or a URL.
const MENTION = /(^|[^\p{L}\p{N}_/])@(\p{L}[\p{L}\p{M}\p{N}-]*)/gu;
const AT_CARET = /(?:^|[^\p{L}\p{N}_/])@((?:\p{L}[^@\n]*)?)$/u;
const CONTINUES = /^[-@._]?[\p{L}\p{N}]/u;

// The length of the longest name of this person that the text starts with.
function matchLength(text: string, { display_name, email }: Named): number {
  const name = fold(display_name);
  const matches = [name, ...name.split(/\s+/), fold(email ?? '')].filter(
    (one) => text.startsWith(one) && !CONTINUES.test(text.slice(one.length)),
  );
  return Math.max(0, ...matches.map((one) => one.length));
}

export function findMentions<Person extends Named>(
  text: string,
  colleagues: readonly Person[],
): Mentions<Person> {
  const [people, unknown, ambiguous] = [new Set<Person>(), new Set<string>(), new Set<string>()];
  for (const { 1: before = '', 2: typed = '', index } of text.matchAll(MENTION)) {
    const rest = fold(text.slice(index + before.length + 1));
    const lengths = colleagues.map((one) => matchLength(rest, one));
    const longest = Math.max(1, ...lengths);
    const [first, second] = colleagues.filter((_, n) => lengths[n] === longest);
    if (!first) unknown.add(typed);
    else if (second) ambiguous.add(typed);
    else people.add(first);
  }
  return { people: [...people], unknown: [...unknown], ambiguous: [...ambiguous] };
}

// What follows the last "@" before the caret, if that can be the start of a name.
export function partialMention(beforeCaret: string): string | undefined {
  return AT_CARET.exec(beforeCaret)?.[1];
}

export function suggest<Person extends Named>(
  partial: string,
  colleagues: readonly Person[],
): Person[] {
  const start = ` ${fold(partial)}`;
  return colleagues.filter(({ display_name, email }) =>
    [display_name, email ?? ''].some((name) => ` ${fold(name)}`.includes(start)),
  );
}

// The text that names only this person: their email address if the name is not enough.
export function mentionOf(person: Named, colleagues: readonly Named[]): string {
  const isClear = findMentions(`@${person.display_name}`, colleagues).people[0] === person;
  return isClear ? person.display_name : (person.email ?? person.display_name);
}
