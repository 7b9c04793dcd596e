// Plans the interviews of several candidates, one after another.
import type { Round } from '../../../api/hiring.ts';
import type { PipelineRow } from '../../../shared/api/pipeline.ts';
import type { Panel } from '../../../shared/schedule/api.ts';

export const BREAK_MINUTES = 15;
// A suggested interview that would end later moves to the next weekday.
const DAY_END = '18:00';
const MINUTE_MS = 60_000;

export interface Slot {
  id: string;
  name: string;
  phone?: string | null;
  hasAdjustment: boolean;
  date: string;
  time: string;
  // A time that the user typed is never replaced by a suggestion.
  isTyped: boolean;
}

// The interviews of one round.
export interface Series extends Panel {
  round: string;
  minutes: string;
  slots: Slot[];
}

// A round's length, and those of its interviewers who can still interview.
export function defaultsOf(
  round: Round,
  staff: readonly { id: string }[],
): Omit<Series, 'slots' | 'lead'> {
  const interviewers = round.interviewers.filter((id) => staff.some((one) => one.id === id));
  return { round: round.id, minutes: String(round.minutes), interviewers };
}

export function slotsByRound(rows: readonly PipelineRow[], rounds: Round[]): [Round, Slot[]][] {
  const nextRound = ({
    round,
    interview_id,
    interviews,
    needed_rounds,
  }: PipelineRow): Round | undefined => {
    const held = interviews.filter(({ state }) => state !== 'cancelled');
    const awaited = rounds.find(({ id }) => id === round && interview_id === null);
    const next = needed_rounds.find((id) => held.every((one) => one.round !== id));
    return awaited ?? rounds.find(({ id }) => id === next) ?? rounds.at(-1);
  };
  const slotOf = (row: PipelineRow): Slot => ({
    id: row.person_id,
    name: row.display_name,
    phone: row.phone,
    hasAdjustment: row.adjustment !== null,
    date: '',
    time: '',
    isTyped: false,
  });
  return rounds
    .map((round): [Round, Slot[]] => [
      round,
      rows.filter((row) => nextRound(row) === round).map(slotOf),
    ])
    .filter(([, slots]) => slots.length > 0);
}

// Wall-clock times, computed as if they were UTC. NaN if incomplete.
const startOf = ({ date, time }: Pick<Slot, 'date' | 'time'>): number =>
  date && time ? Date.parse(`${date}T${time}:00Z`) : NaN;

// Gives each slot that was not typed the time after the one before it.
export function suggestTimes(slots: Slot[], minutes: number): void {
  for (const [n, slot] of slots.entries()) {
    const previous = slots[n - 1];
    if (slot.isTyped || !previous || Number.isNaN(startOf(previous))) continue;
    let start = new Date(startOf(previous) + (minutes + BREAK_MINUTES) * MINUTE_MS);
    if (start.getTime() + minutes * MINUTE_MS > startOf({ ...previous, time: DAY_END })) {
      start = new Date(startOf({ ...previous, time: slots[0]?.time || previous.time }));
      do start.setUTCDate(start.getUTCDate() + 1);
      while (start.getUTCDay() % 6 === 0);
    }
    slot.date = start.toISOString().slice(0, 10);
    slot.time = start.toISOString().slice(11, 16);
  }
}

// Another planned interview that needs one of the same interviewers at the same time.
export function overlapOf(slot: Slot, own: Series, all: readonly Series[]): Slot | undefined {
  const endOf = (one: Slot, { minutes }: Series): number => startOf(one) + +minutes * MINUTE_MS;
  return all
    .filter((series) => series.interviewers.some((id) => own.interviewers.includes(id)))
    .flatMap((series) => series.slots.filter((other) => startOf(slot) < endOf(other, series)))
    .find((other) => other.id !== slot.id && startOf(other) < endOf(slot, own));
}
