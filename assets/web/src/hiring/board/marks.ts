// Marks candidates as told or to keep in mind, with undo.
import { saying } from '../../api/client.ts';
import { type Marks, pipeline } from '../../shared/api/pipeline.ts';
import { boardText } from '#messages';
import { toast } from '../../ui/toast.svelte.ts';
import { peopleOf, type Row } from './rows.ts';
import { type Mark, namesOf } from './rules.ts';

const CHANGES: Record<Mark, [change: Marks, undo: Marks]> = {
  told: [{ told: true }, { told: false }],
  keep: [{ kept: true }, { kept: false }],
  unkeep: [{ kept: false }, { kept: true }],
};

// `ondone` gets the rows that changed, also if a later request fails. A failure is shown.
export async function applyMark(
  mark: Mark,
  rows: Row[],
  ondone: (rows: Row[]) => Promise<void>,
): Promise<void> {
  async function save(marks: Marks): Promise<void> {
    const changed: Row[] = [];
    try {
      for (const [position, people] of Object.entries(peopleOf(rows))) {
        await pipeline.mark(position, people, marks);
        changed.push(...rows.filter((row) => row.position_id === position));
      }
    } finally {
      await ondone(changed);
    }
  }
  const [change, undo] = CHANGES[mark];
  try {
    await save(change);
    toast.show(boardText.marked[mark]({ names: namesOf(rows), count: namesOf(rows).length }), () =>
      save(undo),
    );
  } catch (error) {
    toast.fail(saying(error));
  }
}
