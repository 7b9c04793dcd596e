// Remembers which values were unticked in a list, so that its next version leaves them out too.
import type { Slot } from '../../lib/storage.ts';
import type { ListOptions, PeopleList } from './api.ts';

// By heading, because the next export may have its columns in another order.
export interface UntickedValue {
  heading: string;
  value: string;
}

type SkippedValues = NonNullable<ListOptions['skip_values']>;

function tickBoxes({ columns }: PeopleList): (UntickedValue & { column: number })[] {
  return columns.flatMap(({ heading, values }, n) =>
    (values ?? []).map(({ value }) => ({ heading, value, column: n + 1 })),
  );
}

function isAmong(values: UntickedValue[], one: UntickedValue): boolean {
  const key = ({ heading, value }: UntickedValue): string => `${heading}\n${value}`.toLowerCase();
  return values.some((other) => key(other) === key(one));
}

// Only values that have a tick box, so that the user can tick them again.
export function recallUnticked(slot: Slot<UntickedValue[]>, list: PeopleList): SkippedValues {
  const earlier = slot.read() ?? [];
  const boxes = tickBoxes(list).filter((box) => isAmong(earlier, box));
  return boxes.map(({ column, value }) => ({ column, value }));
}

// A value that this list does not have stays unticked.
export function rememberUnticked(
  slot: Slot<UntickedValue[]>,
  list: PeopleList,
  skipped: SkippedValues,
): void {
  const boxes = tickBoxes(list);
  const absent = (slot.read() ?? []).filter((earlier) => !isAmong(boxes, earlier));
  const unticked = boxes
    .filter((box) => skipped.some((one) => one.column === box.column && one.value === box.value))
    .map(({ heading, value }) => ({ heading, value }));
  slot.write([...absent, ...unticked]);
}
