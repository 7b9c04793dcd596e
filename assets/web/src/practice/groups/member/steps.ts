// The next step of each assignment on the Practise page, and the order in which a member sees them.
import type { OwnAssignment } from './api.ts';

// Older work goes last or is folded, so that it cannot hide this week's.
const STALE_MS = 7 * 86_400_000;

type Step =
  { kind: 'start' | 'redo' | 'handIn'; href?: never } | { kind: 'read' | 'resume'; href: string };

export const workUrl = (id: string): string => `/assignments/${id}/work`;

export function owesRedo({ open, status }: OwnAssignment): boolean {
  return open && status.redo && !status.excused;
}

export function nextStep(assignment: OwnAssignment): Step {
  const { id, unread, practice, rounds } = assignment;
  if (owesRedo(assignment) && !practice) return { kind: 'redo' };
  if (unread && !owesRedo(assignment)) return { kind: 'read', href: workUrl(id) };
  if (practice?.finished) return { kind: 'handIn' };
  if (practice) return { kind: 'resume', href: `/rooms/${practice.interview_id}` };
  return rounds.length > 0 ? { kind: 'resume', href: workUrl(id) } : { kind: 'start' };
}

// Whether the group expects nothing more.
export function isDone({ status }: OwnAssignment): boolean {
  return status.done;
}

// A member need not hand in a retry, so it is listed for only a week after a hand-in or review.
export function isFinished(assignment: OwnAssignment, now = Date.now()): boolean {
  const { unread, practice, rounds, status } = assignment;
  const times = [status.reviewed_at, rounds.at(-1)?.handed_in_at];
  const isRecent = times.some((time) => time && Date.parse(time) > now - STALE_MS);
  return isDone(assignment) && !unread && !(practice && isRecent);
}

export function isPastDue({ due_at }: OwnAssignment, now = Date.now()): boolean {
  return due_at !== null && Date.parse(due_at) < now;
}

// Only the first hand-in can be late.
export function isOverdue(assignment: OwnAssignment): boolean {
  return !assignment.status.first_handed_in_at && isPastDue(assignment);
}

// Within a rank, the server's order by due date stays.
export function toDo(all: readonly OwnAssignment[], now = Date.now()): OwnAssignment[] {
  const rank = (one: OwnAssignment): number => {
    if (one.unread || owesRedo(one)) return 0;
    if (isDone(one)) return 3;
    if (one.reminded_at && Date.parse(one.reminded_at) > now - STALE_MS) return 1;
    return isPastDue(one, now - STALE_MS) ? 4 : 2;
  };
  return all.filter((one) => !isFinished(one, now)).sort((a, b) => rank(a) - rank(b));
}
