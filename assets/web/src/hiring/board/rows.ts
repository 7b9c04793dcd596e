// Candidates who may be in different positions.
import { boardText } from '#messages';
import { ApiError } from '../../api/client.ts';
import { pipeline, type PipelineRow } from '../../shared/api/pipeline.ts';

export type Row = PipelineRow & { position_id: string };

// Person ids by position id.
export type People = Record<string, string[]>;

export const keyOf = (row: Row): string => `${row.position_id} ${row.person_id}`;

export const inPosition = (position_id: string, rows: readonly PipelineRow[]): Row[] =>
  rows.map((row) => ({ ...row, position_id }));

export function peopleOf(rows: readonly Row[]): People {
  const people: People = {};
  for (const row of rows) (people[row.position_id] ??= []).push(row.person_id);
  return people;
}

// Leaves out candidates who were removed, and positions that the viewer can no longer see.
export async function loadRows(people: People): Promise<Row[]> {
  const rows: Row[] = [];
  for (const [position, ids] of Object.entries(people)) {
    try {
      rows.push(...inPosition(position, await pipeline.rows(position, ids)));
    } catch (error) {
      if (!(error instanceof ApiError && error.status === 404)) throw error;
    }
  }
  return rows;
}

// The label of a bulk action that applies to `n` of the selected rows.
export function bulkLabel(action: string, n: number, total: number): string {
  return n < total ? boardText.bulk.some({ action, n, total }) : action;
}
