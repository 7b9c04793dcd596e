// Several candidates side by side: who they are, and whether their ratings mean the same. Nothing here
// adds up, ranks or averages.
import type { Applicant, Cards, Competency, InterviewKit, Position } from '../api/hiring.ts';
import type { Id } from '../api/types.ts';
import { type Cell, rowsOf } from '../debrief/rows.ts';
import { byName } from './standing.ts';

export const COMPARED_MIN = 2;
// More columns are not read, only skimmed.
export const COMPARED_MAX = 5;

// One finished interview of a candidate, as far as it is open to whoever looks.
export interface Held {
  interview_id: Id;
  // The title of its round.
  round: string;
  cards: Cards;
  kit: InterviewKit;
}

export interface Column {
  person: Applicant;
  held: Held[];
}

export interface Version {
  title: string;
  version: number;
  // Whose interviews had it.
  names: string[];
}

// Who is meant by `?people=A,B`: candidates of this position, in the order of their names.
export function chosen<Row extends Applicant>(search: string, people: readonly Row[]): Row[] {
  const ids = new URLSearchParams(search).get('people')?.split(',') ?? [];
  return people
    .filter((person) => ids.includes(person.person_id))
    .sort(byName)
    .slice(0, COMPARED_MAX);
}

export function compareUrl(position: Pick<Position, 'id'>, people: readonly Id[]): string {
  return `/compare/${position.id}?people=${people.join(',')}`;
}

// The kit versions of one round, by preference of a round with several. Ratings from different
// versions mean different things; different rounds may have different kits.
export function versionsOf(columns: readonly Column[]): Version[] {
  const rounds = new Map<string, Map<string, Version>>();
  for (const { person, held } of columns) {
    for (const { kit, round } of held) {
      if (!kit.kit) continue;
      const { id, version, title } = kit.kit;
      const found = rounds.get(round) ?? new Map<string, Version>();
      const one = found.get(`${id} ${version}`) ?? { title, version, names: [] };
      if (!one.names.includes(person.display_name)) one.names.push(person.display_name);
      rounds.set(round, found.set(`${id} ${version}`, one));
    }
  }
  const all = [...rounds.values()].map((found) => [...found.values()]);
  return all.find((versions) => versions.length > 1) ?? all[0] ?? [];
}

// The rows: the competencies of all rounds, in the order of their kits.
export function competenciesOf(columns: readonly Column[]): Competency[] {
  const all = columns.flatMap(({ held }) => held.flatMap(({ kit }) => kit.kit?.competencies ?? []));
  return all.filter((one, n) => all.findIndex((other) => other.id === one.id) === n);
}

// What the raters of one interview say of one competency; those who were not to rate it are left out.
export function cellsOf({ cards, kit }: Held, competency: string): Cell[] {
  if (!cards.open) return [];
  const row = rowsOf(cards, kit).find((one) => one.id === competency);
  return row?.cells.filter((cell) => cell.mark !== 'not_theirs') ?? [];
}
