// Begins a practice of chosen questions, so that no answer or draft is left behind.
import { api } from '../../api/routes.ts';
import { Drafts } from '../../lib/storage.ts';
import { type NewPractice, NO_JOB, questionsApi, unlessMissing } from '../api/questions.ts';
import { type Origin, origins, rememberOrigin } from './origin.ts';

// The latest practices of the same questions that are searched. A draft moves to the newest one.
const SOURCES_MAX = 10;

interface Unsent {
  question: string;
  text: string;
  remove: () => void;
}

// A short practice, which leads back to `url`. An open one with these questions is continued.
export async function startFrom(url: string, practice: NewPractice): Promise<{ id: string }> {
  return begin(practice, await findOpen(practice), url);
}

// Creates the practice unless one is open. Without `url`, it ends in its report.
export async function begin(
  practice: NewPractice,
  open: string | null = null,
  url?: string,
): Promise<{ id: string }> {
  const sources = origins().filter((one) => one.id !== open && overlaps(one.practice, practice));
  const unsent = (await Promise.all(sources.slice(0, SOURCES_MAX).map(unsentIn))).flat();
  const { id, questions } = await (open ? api.interview(open) : questionsApi.practise(practice));
  rememberOrigin({ id, url, practice });

  const drafts = new Drafts(id);
  for (const { question_id, text, answer_id, turn } of questions) {
    if (answer_id || turn === 'skipped' || drafts.read(question_id)) continue;
    const draft = unsent.find(({ question }) => question === text);
    if (draft && drafts.write(question_id, draft.text)) draft.remove();
  }
  return { id };
}

// It has no other questions left. It may have fewer, if another device has gone on with it.
async function findOpen({ style, question_ids: wanted, job_id }: NewPractice) {
  if (style !== 'coached' || !wanted) return null;

  const { open_practices } = await questionsApi.preparation(job_id ?? NO_JOB);
  const found = open_practices.find(
    ({ left_ids, passed_ids }) =>
      left_ids.every((id) => wanted.includes(id)) &&
      wanted.every((id) => left_ids.includes(id) || passed_ids.includes(id)),
  );
  return found?.id ?? null;
}

// A draft for one job may name its employer, so it stays with that job.
function overlaps(one: NewPractice, other: NewPractice): boolean {
  if (one.job_id !== other.job_id) return false;
  if (one.retry) return one.retry.answer_id === other.retry?.answer_id;
  return one.question_ids?.some((id) => other.question_ids?.includes(id)) ?? false;
}

async function unsentIn({ id }: Origin): Promise<Unsent[]> {
  const interview = await unlessMissing(api.interview(id));
  const drafts = new Drafts(id);
  return (interview ? interview.questions : []).flatMap(({ question_id, text: question }) => {
    const text = drafts.read(question_id);
    return text.trim() ? [{ question, text, remove: () => drafts.write(question_id, null) }] : [];
  });
}
