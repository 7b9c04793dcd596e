// What the debrief shows, worked out of the cards: one row for each competency, one cell for each
// interviewer, the largest disagreement first.
import type {
  Cards,
  Competency,
  Contest,
  EngineView,
  InterviewKit,
  Rating,
  Recommendation,
} from '../api/hiring.ts';
import type { Evidence, Id } from '../api/types.ts';
import { plain } from '../lib/names.ts';

export type CardItem = Cards['items'][number];
export type Answer = EngineView['items'][number];
export type Spoken = EngineView['spoken'][number];
export type Suggested = EngineView['suggested'][number];
export type Coded = EngineView['coded'][number];

// What the candidate answered to the questions of one competency.
export interface Answers {
  typed: readonly Answer[];
  spoken: readonly Spoken[];
  suggested: readonly Suggested[];
  coded: readonly Coded[];
}

// A rating from 1 to 5, or why there is none.
export type Mark = number | 'not_assessed' | 'not_theirs' | 'missing' | 'declined';

export interface Cell {
  person: Id;
  name: string;
  mark: Mark;
  // What was submitted, where an amendment says something else.
  first: Mark | null;
  evidence: string;
  quotes: NonNullable<CardItem['quotes']>;
  // Why it was amended.
  reasons: string[];
}

export interface Row extends Competency {
  cells: Cell[];
  spread: number;
  raters: number;
}

export interface Voice {
  person: Id;
  name: string;
  recommendation: Recommendation;
  first: Recommendation | null;
}

export function isMissing(card: CardItem): boolean {
  return card.state === 'empty' || card.state === 'draft';
}

export function rowsOf(cards: Cards, kit: InterviewKit): Row[] {
  const rated = cards.items.flatMap((card) => (card.ratings ?? []).map((one) => one.competency));
  const named = new Set([...rated, ...(cards.unassessed ?? [])]);
  const known = kit.kit?.competencies ?? [];
  const unknown = [...named]
    .filter((id) => !known.some((one) => one.id === id))
    .map((id) => ({ id, name: plain(id), about: '', anchors: [] }));
  // A round may look at a part of its kit only.
  const looked = (id: string): boolean =>
    named.has(id) || cards.items.some((card) => isTheirs(card.person_id, id, kit));
  const attended = cards.items.filter((card) => !card.absent);
  return [...known, ...unknown]
    .filter((one) => looked(one.id))
    .map((one) => rowOf(one, attended, kit))
    .sort((a, b) => b.spread - a.spread || b.raters - a.raters);
}

// What nobody assessed. The server's list counts where there is one: it refuses decisions by it.
export function gapsOf(rows: readonly Row[], unassessed: readonly string[] | undefined): Row[] {
  return rows.filter((row) => (unassessed ? unassessed.includes(row.id) : row.raters === 0));
}

export function voicesOf(cards: readonly CardItem[]): Voice[] {
  return cards.flatMap((card) => {
    const first = card.state === 'submitted' ? card.recommendation : null;
    if (!first) return [];
    const now = (card.amendments ?? []).findLast((one) => one.recommendation)?.recommendation;
    const recommendation = now ?? first;
    return [
      {
        person: card.person_id,
        name: card.display_name,
        recommendation,
        first: recommendation === first ? null : first,
      },
    ];
  });
}

// The competency that an answer tells about: its question's in the kit, or what the server says.
export function competencyOf(
  answer: Answer | Spoken | Suggested | Coded,
  kit: InterviewKit,
): string | null {
  const asked = kit.questions[answer.question_id];
  const question = kit.kit?.questions.find((one) => one.id === asked);
  return question?.competency ?? answer.competency;
}

// What is marked in the whole answer, in code points as everywhere.
export function marksIn(answer: Answer, contests: readonly Contest[]): Evidence[] {
  const quoted = answer.quotes.map(({ from, to }) => ({ from, to, rule: 'quoted' }));
  const contested = contests.flatMap(({ passage }) => {
    const at = passage === '' ? -1 : answer.text.indexOf(passage);
    if (at < 0) return [];
    const from = Array.from(answer.text.slice(0, at)).length;
    return [{ from, to: from + Array.from(passage).length, rule: 'contested' }];
  });
  return [...quoted, ...contested];
}

function rowOf(competency: Competency, cards: readonly CardItem[], kit: InterviewKit): Row {
  const cells = cards.map((card) =>
    cellOf(card, competency.id, isTheirs(card.person_id, competency.id, kit)),
  );
  const ratings = cells.flatMap(({ mark }) => (typeof mark === 'number' ? [mark] : []));
  // What people hold now: a disagreement that an amendment settled needs no more talk.
  const spread = ratings.length === 0 ? 0 : Math.max(...ratings) - Math.min(...ratings);
  return { ...competency, cells, spread, raters: ratings.length };
}

function cellOf(card: CardItem, competency: string, theirs: boolean): Cell {
  const empty = {
    person: card.person_id,
    name: card.display_name,
    first: null,
    evidence: '',
    quotes: [],
    reasons: [],
  };
  if (card.state === 'declined') return { ...empty, mark: theirs ? 'declined' : 'not_theirs' };
  if (isMissing(card)) return { ...empty, mark: theirs ? 'missing' : 'not_theirs' };
  const given = card.ratings?.find((one) => one.competency === competency);
  const first = markOf(given);
  let mark = first;
  let evidence = given?.evidence ?? '';
  const reasons: string[] = [];
  for (const amendment of card.amendments ?? []) {
    const later = amendment.ratings?.find((one) => one.competency === competency);
    // A field that an amendment leaves out stays as it was.
    const nextMark = later && markOf(later) !== 'not_theirs' ? markOf(later) : mark;
    const nextEvidence = later?.evidence ?? evidence;
    if (nextMark !== mark || nextEvidence !== evidence) reasons.push(amendment.reason);
    [mark, evidence] = [nextMark, nextEvidence];
  }
  const quotes = card.quotes?.filter((one) => one.competency === competency) ?? [];
  return { ...empty, mark, first: mark === first ? null : first, evidence, quotes, reasons };
}

function markOf(rating: Rating | undefined): Mark {
  if (rating?.not_assessed) return 'not_assessed';
  return rating?.rating ?? 'not_theirs';
}

// Where nothing is shared out, everybody rates everything.
function isTheirs(person: Id, competency: string, kit: InterviewKit): boolean {
  const own = kit.assigned.find((one) => one.person_id === person)?.competencies ?? [];
  return own.length === 0 || own.includes(competency);
}
