// A kit while it is written: lists are lines of text, and a question knows its competency by a key
// that no change of wording touches.
import type { Asks, Competency, KitText, WholeKit, WholeQuestion } from '../api/hiring.ts';
import { normalized, type QuestionCode, withCode } from '../hiring/kits/code.ts';
import { markable } from '../hiring/kits/essential.ts';
import { free, slug } from './ids.ts';

export const LEVELS = [0, 1, 2, 3, 4] as const;

export interface CompetencyEdit {
  key: string;
  // Whether its fields are shown.
  open: boolean;
  // Empty until it is stored: then its name becomes its id.
  id: string;
  name: string;
  about: string;
  anchors: string[];
}

export interface QuestionEdit {
  key: string;
  open: boolean;
  id: string;
  text: string;
  // The key of a competency, or empty.
  competency: string;
  looks_for: string;
  essential: string[];
  follow_ups: string;
  example: string;
  reference: string;
  red_flags: string;
  probes: string;
  focus: string[];
  minutes: number | null;
  // Empty: it is read from the words.
  asks: Asks | '';
  code: QuestionCode;
}

export interface KitEdit {
  id: string;
  title: string;
  // Empty while it follows the title.
  role: string;
  description: string;
  practice: boolean;
  competencies: CompetencyEdit[];
  questions: QuestionEdit[];
}

// A draft may lack anything, also within its parts.
export type LooseKit = Partial<Omit<KitText, 'competencies' | 'questions'>> & {
  competencies?: Partial<Competency>[];
  questions?: Partial<WholeQuestion>[];
};

let keys = 0;

function freshKey(): string {
  keys += 1;
  return `k${keys}`;
}

export function newCompetency(): CompetencyEdit {
  const anchors = LEVELS.map(() => '');
  return { key: freshKey(), open: true, id: '', name: '', about: '', anchors };
}

export function newQuestion(): QuestionEdit {
  return {
    key: freshKey(),
    open: true,
    id: '',
    text: '',
    competency: '',
    looks_for: '',
    essential: [],
    follow_ups: '',
    example: '',
    reference: '',
    red_flags: '',
    probes: '',
    focus: [],
    minutes: null,
    asks: '',
    code: {},
  };
}

export function opened(kit: LooseKit): KitEdit {
  const competencies = (kit.competencies ?? []).map((one) => ({
    ...newCompetency(),
    open: false,
    id: one.id ?? '',
    name: one.name ?? '',
    about: one.about ?? '',
    anchors: LEVELS.map((level) => one.anchors?.[level] ?? ''),
  }));
  const keyOf = (id: string | undefined): string =>
    competencies.find((one) => one.id !== '' && one.id === id)?.key ?? '';
  return {
    id: kit.id ?? '',
    title: kit.title ?? '',
    role: kit.role === kit.title ? '' : (kit.role ?? ''),
    description: kit.description ?? '',
    practice: kit.practice ?? false,
    competencies,
    questions: (kit.questions ?? []).map((one) => ({
      ...newQuestion(),
      open: false,
      id: one.id ?? '',
      text: one.text ?? '',
      competency: keyOf(one.competency),
      looks_for: joined(one.looks_for),
      essential: lines(joined(one.essential)),
      follow_ups: joined(one.follow_ups),
      example: one.example ?? '',
      reference: one.reference ?? '',
      red_flags: joined(one.red_flags),
      probes: joined(one.probes),
      focus: [...(one.focus ?? [])],
      minutes: one.minutes ?? null,
      asks: one.asks ?? '',
      code: normalized(one.code),
    })),
  };
}

// What is stored. Nothing is left out, so that a place in it is the same place on the page.
export function closed(kit: KitEdit): KitText {
  const ids = named(kit.competencies, (one) => one.name, 'competency');
  const questionIds = named(kit.questions, (one) => one.text, 'question');
  const idOf = (key: string): string => ids[kit.competencies.findIndex((c) => c.key === key)] ?? '';
  return {
    id: kit.id,
    title: kit.title.trim(),
    role: kit.role.trim() || kit.title.trim(),
    description: kit.description,
    practice: kit.practice,
    competencies: kit.competencies.map((one, at) => ({
      id: ids[at] ?? '',
      name: one.name.trim(),
      about: one.about,
      anchors: [...one.anchors],
    })),
    questions: kit.questions.map((one, at) => ({
      id: questionIds[at] ?? '',
      text: one.text,
      competency: idOf(one.competency),
      looks_for: lines(one.looks_for),
      focus: [...one.focus],
      probes: lines(one.probes),
      minutes: one.minutes === null ? null : Math.max(0, Math.round(one.minutes)),
      asks: one.asks || null,
      ...rubric(one),
      ...withCode(one.code),
    })),
  };
}

// The rubric fields that are filled in.
function rubric(question: QuestionEdit): Partial<WholeQuestion> {
  const [follow_ups, red_flags] = [lines(question.follow_ups), lines(question.red_flags)];
  const [example, reference] = [question.example.trim(), question.reference.trim()];
  const essential = markable(question.looks_for).filter((one) => question.essential.includes(one));
  return {
    ...(essential.length > 0 && { essential }),
    ...(follow_ups.length > 0 && { follow_ups }),
    ...(example && { example }),
    ...(reference && { reference }),
    ...(red_flags.length > 0 && { red_flags }),
  };
}

// A copy to change. Candidates see none of it until somebody allows that.
export function copied(kit: WholeKit, id: string, title: string): KitText {
  return { ...closed(opened(kit)), id, title, practice: false };
}

// Moves one part up or down in its list; false where it already stands at the end.
export function shift<T>(items: T[], at: number, by: -1 | 1): boolean {
  const to = at + by;
  if (to < 0 || to >= items.length) return false;
  items.splice(to, 0, ...items.splice(at, 1));
  return true;
}

// A long text as the name of a thing.
export function short(text: string, charactersMax = 90): string {
  const points = Array.from(text.trim().replace(/\s+/g, ' '));
  if (points.length <= charactersMax) return points.join('');
  return `${points.slice(0, charactersMax).join('').trimEnd()}…`;
}

// Ids that are there stay; the others come from the words and differ from all before.
function named<T extends { id: string }>(
  items: readonly T[],
  words: (item: T) => string,
  otherwise: string,
): string[] {
  const taken = new Set(items.map(({ id }) => id));
  return items.map((item) => {
    if (item.id !== '') return item.id;
    const id = free(slug(words(item)) || otherwise, taken);
    taken.add(id);
    return id;
  });
}

function lines(text: string): string[] {
  return text
    .split('\n')
    .map((line) => line.trim())
    .filter((line) => line !== '');
}

function joined(items: readonly string[] | undefined): string {
  return (items ?? []).map((item) => item.replace(/\s*\n\s*/g, ' ')).join('\n');
}
