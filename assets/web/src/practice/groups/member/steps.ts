// The next step of each assignment, and the order in which a member sees them.
import type { OwnAssignment } from './api.ts';

// Work that is overdue for longer goes last, so that it cannot hide this week's.
const STALE_MS = 7 * 86_400_000;

type Step =
  | { kind: 'start' | 'again' | 'handIn'; href?: never }
  | { kind: 'read' | 'resume' | 'view'; href: string };

export function nextStep({ unread, practice, rounds }: OwnAssignment): Step {
  if (unread) return { kind: 'read', href: `/reports/${unread}` };
  if (practice?.finished) return { kind: 'handIn' };
  if (practice) return { kind: 'resume', href: `/rooms/${practice.interview_id}` };
  const last = rounds.at(-1);
  if (!last) return { kind: 'start' };
  if (last.reviewed_at) return { kind: 'again' };
  return { kind: 'view', href: `/reports/${last.interview_id}` };
}

export function isFinished(assignment: OwnAssignment): boolean {
  return ['again', 'view'].includes(nextStep(assignment).kind);
}

// Only the first round can be late.
export function isOverdue({ due_at, rounds }: OwnAssignment, now = Date.now()): boolean {
  return rounds.length === 0 && due_at !== null && Date.parse(due_at) < now;
}

// Within a rank, the server's order by due date stays.
export function toDo(all: readonly OwnAssignment[], now = Date.now()): OwnAssignment[] {
  const rank = (one: OwnAssignment): number => {
    if (one.unread) return 0;
    if (one.rounds.length > 0) return 3;
    if (one.reminded_at && Date.parse(one.reminded_at) > now - STALE_MS) return 1;
    return isOverdue(one, now - STALE_MS) ? 4 : 2;
  };
  return all.filter((one) => !isFinished(one)).sort((a, b) => rank(a) - rank(b));
}
