// Which steps a candidate's stage allows.
import type { Position } from '../../api/hiring.ts';
import type { PipelineRow, Stage, Status } from '../../shared/api/pipeline.ts';
import type { Meeting } from '../../positions/standing.ts';
import { isOverdue } from '../../shared/schedule/held.ts';
import { boardText } from '#messages';

export type Step = keyof typeof boardText.actions.names;

// A no-show is recorded on the interview instead.
export type ChosenStatus = Exclude<Status, 'no_show'>;
export type Mark = keyof typeof boardText.marked;

const ARCHIVED: readonly string[] = ['hired', 'offer_declined', 'rejected', 'withdrawn'];
const DECISIONS: readonly string[] = ['hired', 'offer_declined', 'rejected'];

export const idsOf = (rows: readonly PipelineRow[]): string[] => rows.map((row) => row.person_id);

export const namesOf = (rows: readonly PipelineRow[]): string[] =>
  rows.map((row) => row.display_name);

export const isArchived = (stage: string): boolean => ARCHIVED.includes(stage);

export function needsTime({ stage }: PipelineRow): boolean {
  return ['new', 'to_schedule', 'choosing_time', 'no_show'].includes(stage);
}

export function hasRecord(row: PipelineRow): boolean {
  return row.interviews.some((one) => one.state !== 'cancelled');
}

// The letters stay after an offer has ended.
export function mayHaveOffer(row: PipelineRow): boolean {
  const stages: Stage[] = ['offer', 'hired', 'offer_declined'];
  return stages.includes(row.stage) || row.interviews.some((one) => one.decision !== null);
}

export function isUpcoming({ state }: Meeting): boolean {
  return state === 'scheduled' || state === 'lobby';
}

// A phone call or a visit begins at its time, although nobody starts its room.
export function notBegun(row: PipelineRow): Meeting[] {
  const hasBegun = ({ interview_id, starts_at }: Meeting): boolean =>
    (row.begun_when_due ?? []).includes(interview_id) &&
    (!starts_at || Date.parse(starts_at) <= Date.now());
  return row.interviews.filter((one) => isUpcoming(one) && !hasBegun(one));
}

// The interviews that the server cancels when these candidates get a status.
export function cancelledBy(rows: readonly PipelineRow[]): Meeting[] {
  return rows.flatMap(notBegun);
}

// Whether the time of the current interview has passed, and it may or may not have taken place.
export function isUnconfirmed(row: PipelineRow): boolean {
  const current = row.stage === 'scheduled' && currentInterview(row);
  return !!current && isOverdue(current.state, current.starts_at, Date.now());
}

// The interview that a candidate's stage refers to.
export function currentInterview(row: PipelineRow): Meeting | undefined {
  return row.interviews.find((one) => one.interview_id === row.interview_id);
}

export function roundTitle(position: Position, round: string | null): string {
  if (round === null) return boardText.list.beforeInterview;
  return position.rounds.find((one) => one.id === round)?.title ?? boardText.list.removedRound;
}

export function allowedMarks({ not_told, kept, stage }: PipelineRow): Record<Mark, boolean> {
  return { told: not_told, keep: !kept && stage !== 'hired', unkeep: kept };
}

export function allows(position: Position, row: PipelineRow, step: Step): boolean {
  const isIn = (...stages: Stage[]): boolean => stages.includes(row.stage);
  const schedules = position.state === 'open' && position.rounds.length > 0;
  // Without the right to decide, a decision can be neither made nor changed.
  const mayChange = position.may_decide || !DECISIONS.includes(row.status?.status ?? '');
  const moves = schedules && position.may_decide && !isArchived(row.stage) && !isIn('in_progress');
  const allowed: Record<Step, boolean> = {
    book: schedules && (needsTime(row) || isIn('scheduled')),
    shortlist: position.state === 'open' && isIn('new'),
    schedule: schedules && mayChange && !isIn('hired'),
    log: schedules && !isArchived(row.stage),
    // A move also takes back a skip, or an offer that no decision made.
    move: moves && (position.rounds.length > 1 || (isIn('passed', 'offer') && !hasRecord(row))),
    skip: moves && !isIn('passed', 'offer'),
    offer: position.state === 'open' && position.may_decide && isIn('passed'),
    email: isIn('passed', 'on_hold', 'offer', 'rejected'),
    write: true,
    copy: true,
    ...allowedMarks(row),
    hired: position.may_decide && isIn('offer', 'passed'),
    offer_declined: position.may_decide && isIn('offer', 'hired'),
    reinstate: mayChange && row.status !== null,
    withdrawn: mayChange && !isIn('withdrawn', 'hired', 'offer_declined'),
    rejected: position.may_decide && !isIn('rejected', 'hired', 'offer_declined'),
  };
  return allowed[step];
}
