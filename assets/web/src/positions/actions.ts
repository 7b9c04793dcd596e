// What the position page does for its table, and which candidates each action applies to.
import type { PipelineRow, Status } from '../api/pipeline.ts';
import type { Meeting } from './standing.ts';

export interface PipelineActions {
  // Opens the scheduling dialog for the first, and then offers the others in turn.
  schedule: (rows: readonly PipelineRow[]) => void;
  reschedule: (row: PipelineRow, interview: Meeting) => void;
  markHeld: (interview: Meeting) => void;
  setStatus: (rows: readonly PipelineRow[], status: Status) => void;
  reinstate: (rows: readonly PipelineRow[]) => void;
  email: (rows: readonly PipelineRow[]) => void;
  remove: (row: PipelineRow) => void;
}

export function needsScheduling(row: PipelineRow): boolean {
  return row.stage === 'to_schedule' || row.stage === 'no_show';
}

export function isDecided(row: PipelineRow): boolean {
  return ['passed', 'on_hold', 'offer', 'rejected'].includes(row.stage);
}

export function isUpcoming({ state }: Meeting): boolean {
  return state === 'scheduled' || state === 'lobby';
}

// The interviews that the server cancels with this status. Only a no-show ends a started one.
export function cancelledBy(status: Status, rows: readonly PipelineRow[]): Meeting[] {
  const ends = (one: Meeting): boolean => status === 'no_show' && one.state === 'live';
  return rows.flatMap((row) => row.interviews).filter((one) => isUpcoming(one) || ends(one));
}

// The interview that a candidate's stage refers to.
export function currentInterview(row: PipelineRow): Meeting | undefined {
  return row.interviews.find((one) => one.interview_id === row.interview_id);
}
