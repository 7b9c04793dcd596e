// Adds, removes and moves the parts of a kit. Adding and removing return their own undo.
import type { Competency, WholeQuestion } from '../../../api/hiring.ts';
import {
  type CompetencyEdit,
  type KitEdit,
  newCompetency,
  opened,
  type QuestionEdit,
} from '../../../kits/edit.ts';
import { editorText as s } from '#messages';

// The server's limits.
const QUESTIONS_MAX = 50;
export const COMPETENCIES_MAX = 12;

export type Undo = () => void;

// The competency is found by its name, or else added.
export interface Addition {
  question: Partial<WholeQuestion>;
  competency: Pick<Competency, 'name'> & Partial<Competency>;
}

const folded = (name: string): string => name.trim().toLowerCase();

export function questionsOf(kit: KitEdit, competency: string): QuestionEdit[] {
  return kit.questions.filter((one) => one.competency === competency);
}

export function hasQuestion(kit: KitEdit, { text }: { text: string }): boolean {
  return kit.questions.some((one) => one.text === text);
}

export function competencyFrom({
  name,
  about = '',
  anchors = Object.values(s.standardLevels),
}: Addition['competency']): CompetencyEdit {
  return { ...newCompetency(), open: false, name, about, anchors: [...anchors] };
}

function editable(question: Addition['question'], competency: string): QuestionEdit[] {
  return opened({ questions: [question] }).questions.map((one) => ({ ...one, id: '', competency }));
}

// Why the additions do not fit, or empty.
export function overflow(kit: KitEdit, additions: readonly Addition[]): string {
  if (kit.questions.length + additions.length > QUESTIONS_MAX)
    return s.tooMany({ max: QUESTIONS_MAX });
  const all = [...kit.competencies, ...additions.map(({ competency }) => competency)];
  const names = new Set(all.map(({ name }) => folded(name)));
  return names.size > COMPETENCIES_MAX ? s.tooManyCompetencies({ max: COMPETENCIES_MAX }) : '';
}

export function add(kit: KitEdit, additions: readonly Addition[]): Undo {
  const keys = new Set<string>();
  for (const { question, competency } of additions) {
    let group = kit.competencies.find(({ name }) => folded(name) === folded(competency.name));
    if (!group) {
      group = competencyFrom(competency);
      kit.competencies.push(group);
      keys.add(group.key);
    }
    const added = editable(question, group.key);
    kit.questions.splice(endOf(kit, group.key), 0, ...added);
    for (const { key } of added) keys.add(key);
  }
  return () => {
    kit.questions = kit.questions.filter(({ key }) => !keys.has(key));
    kit.competencies = kit.competencies.filter(
      ({ key }) => !keys.has(key) || questionsOf(kit, key).length > 0,
    );
  };
}

// The row keeps its key, and with that the focus.
export function replace(kit: KitEdit, old: QuestionEdit, question: Addition['question']): Undo {
  const put = (next: QuestionEdit): void => {
    kit.questions = kit.questions.map((one) =>
      one.key === old.key ? { ...next, key: one.key, competency: one.competency } : one,
    );
  };
  editable(question, old.competency).forEach(put);
  return () => put(old);
}

// Removes a question, or a competency with its questions.
export function remove(kit: KitEdit, key: string): Undo {
  const isHit = (one: QuestionEdit): boolean => one.key === key || one.competency === key;
  const questions = [...kit.questions.entries()].filter(([, one]) => isHit(one));
  const competencies = [...kit.competencies.entries()].filter(([, one]) => one.key === key);
  kit.questions = kit.questions.filter((one) => !isHit(one));
  kit.competencies = kit.competencies.filter((one) => one.key !== key);
  return () => {
    for (const [index, one] of competencies) kit.competencies.splice(index, 0, one);
    for (const [index, one] of questions) kit.questions.splice(index, 0, one);
  };
}

const rankOf = (kit: KitEdit, competency: string): number =>
  kit.competencies.findIndex(({ key }) => key === competency);

// The index after the last question of this competency and of those above it.
function endOf(kit: KitEdit, competency: string): number {
  const isAbove = kit.questions.map(
    (one) => rankOf(kit, one.competency) <= rankOf(kit, competency),
  );
  return isAbove.lastIndexOf(true) + 1;
}

// The questions in the order in which the editor shows them.
export function grouped(kit: KitEdit): QuestionEdit[] {
  return [...kit.questions].sort((a, b) => rankOf(kit, a.competency) - rankOf(kit, b.competency));
}

// Puts a question at an index among the others of a competency, by default at the end.
export function place(
  kit: KitEdit,
  question: QuestionEdit,
  competency: string,
  index = Infinity,
): void {
  kit.questions = grouped(kit).filter(({ key }) => key !== question.key);
  const next = questionsOf(kit, competency)[index];
  question.competency = competency;
  kit.questions.splice(next ? kit.questions.indexOf(next) : endOf(kit, competency), 0, question);
}

// Moves a question by one place, and past the end of its competency into the next.
export function step(kit: KitEdit, question: QuestionEdit, by: -1 | 1): void {
  const siblings = questionsOf(kit, question.competency);
  const index = siblings.indexOf(question) + by;
  const neighbour = kit.competencies[rankOf(kit, question.competency) + by];
  if (siblings[index]) place(kit, question, question.competency, index);
  else if (neighbour) place(kit, question, neighbour.key, by === 1 ? 0 : Infinity);
}
