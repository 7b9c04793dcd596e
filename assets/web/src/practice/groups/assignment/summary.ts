// When an assignment is due, and how many have handed it in.
import { assignmentText as s } from '#messages';
import { date, dateFormat } from '../../../formats.ts';
import type { Assignment } from '../api.ts';

export function dueLabel({ due_at }: Assignment): string {
  if (!due_at) return s.noDue;
  const due = new Date(due_at);
  if (due.getFullYear() !== new Date().getFullYear()) return s.due({ day: date(due_at) });
  return s.due({ day: dateFormat({ weekday: 'long', day: 'numeric', month: 'long' }).format(due) });
}

export function progressLabel({ counts }: Assignment): string {
  return s.progress({ handedIn: counts.handed_in, members: counts.members });
}
