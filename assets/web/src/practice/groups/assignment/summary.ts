// When an assignment is due, and how many have handed it in.
import { assignmentText as s } from '#messages';
import { date, dateFormat } from '../../../formats.ts';
import type { Assignment } from '../api.ts';
import { isOpen } from './dueDate.ts';

export function dueLabel({ due_at }: Assignment): string {
  if (!due_at) return s.noDue;
  const due = new Date(due_at);
  if (due.getFullYear() !== new Date().getFullYear()) return s.due({ day: date(due_at) });
  return s.due({ day: dateFormat({ weekday: 'long', day: 'numeric', month: 'long' }).format(due) });
}

export function missingCount(assignment: Assignment): number {
  return isOpen(assignment) ? assignment.counts.not_handed_in : 0;
}

export function progressLabel(assignment: Assignment): string {
  if (!isOpen(assignment)) return s.opens({ day: date(assignment.opens_at) });

  const { members, not_handed_in, excused } = assignment.counts;
  const expected = members - (excused ?? 0);
  return s.progress({ handedIn: expected - not_handed_in, members: expected });
}
