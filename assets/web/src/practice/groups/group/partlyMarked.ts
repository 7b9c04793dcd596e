// The assignments in which only some people have a mark. Canvas needs a file for each of them.
import type { Schemas } from '../../../lib/api/schemas.ts';

const UNDECIDED: readonly unknown[] = [
  'not_open',
  'to_review',
  'not_due',
  'extended',
] satisfies Schemas['WorkCredit'][];

export function partlyMarked({
  assignments,
  items,
}: Schemas['GroupTable']): Schemas['TableColumn'][] {
  return assignments.filter((_, index) => {
    const isUndecided = ({ credits }: Schemas['TableRow']): boolean =>
      UNDECIDED.includes(credits[index]);
    return items.some(isUndecided) && !items.every(isUndecided);
  });
}
