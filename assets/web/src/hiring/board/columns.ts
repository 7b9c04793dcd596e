// The columns that follow a candidate's name and status.
import type { Position } from '../../api/hiring.ts';
import { elapsed, interviewTime, nearDay } from '../../shared/rounds/times.ts';
import { boardText } from '#messages';
import { answerText, isTyped, type Question } from './answerFilters.ts';
import type { CandidateList, SortKey } from './list.svelte.ts';
import type { Row } from './rows.ts';
import { currentInterview, roundTitle } from './rules.ts';

export interface Column<R extends Row = Row> {
  label: string;
  // A time is never shortened.
  kind: 'text' | 'answer' | 'time';
  sort?: SortKey;
  text: (row: R) => string;
}

const s = boardText.list;

const time = (sort: SortKey, text: Column['text']): Column => ({
  label: s.columns[sort],
  kind: 'time',
  sort,
  text,
});

export const added = time('added', (row) => nearDay(row.added_at));
const waiting = time('waiting', (row) => (row.waiting_since ? elapsed(row.waiting_since) : ''));
const interview = time('interview', (row) => {
  const current = currentInterview(row);
  return current?.starts_at && current.state !== 'cancelled'
    ? interviewTime(current.starts_at)
    : '';
});

const answerTo = (question: Question): Column => ({
  label: question.text,
  kind: 'answer',
  text: ({ answers }) =>
    answerText(answers.find((one) => one.question === question.text)?.answer ?? '', question),
});

// While screening, the answers replace the round and the interview, which applicants do not have.
export function columnsOf(position: Position, list: CandidateList): Column[] {
  const last = list.group === 'active' ? waiting : added;
  const answers = (list.page?.questions ?? []).filter(isTyped).map(answerTo);
  const isNew = (row: Row): boolean => row.stage === 'new';
  const isScreening =
    list.answers.length > 0 || (list.rows.some(isNew) && !list.rows.some(currentInterview));
  if (answers.length > 0 ? isScreening : list.rows.every(isNew)) return [...answers, last];
  const text = (row: Row): string => (isNew(row) ? '' : roundTitle(position, row.round));
  return [{ label: s.round, kind: 'text', text }, interview, last];
}
