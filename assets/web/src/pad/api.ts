// Requests for an interview's code pad.
import { get, post } from '../api/client.ts';
import type { Id } from '../api/types.ts';
import type { CodeRun } from '../room/fold.ts';
import type { Edit, Pad, Task } from './protocol.ts';

export type NewRun = Omit<CodeRun, 'seq' | 'at' | 'by' | 'truncated'>;

interface Page<Item> {
  items: Item[];
  next: number | null;
}

const PAGE_LENGTH = 1000;

const path = (id: Id, rest: string): string => `/interviews/${encodeURIComponent(id)}/${rest}`;

function page<Item>(id: Id, list: string, after: number): Promise<Page<Item>> {
  return get(path(id, `pad/${list}?after=${after}&limit=${PAGE_LENGTH}`));
}

async function all<Item>(id: Id, list: string): Promise<Item[]> {
  const items: Item[] = [];
  for (let after: number | null = 0; after !== null; ) {
    const read: Page<Item> = await page(id, list, after);
    items.push(...read.items);
    after = read.next;
  }
  return items;
}

export const padApi = {
  read: (id: Id) => get<Pad>(path(id, 'pad')),
  editsAfter: async (id: Id, after: number) => (await page<Edit>(id, 'edits', after)).items,
  edits: (id: Id) => all<Edit>(id, 'edits'),
  runs: (id: Id) => all<CodeRun>(id, 'runs'),
  recordRun: (id: Id, run: NewRun) => post<{ seq: number }>(path(id, 'pad/runs'), run),
  solutions: async (id: Id) => (await get<Page<Pad>>(path(id, 'pad/solutions'))).items,
  async tasks(id: Id): Promise<Record<Id, Task>> {
    const { items } = await get<Page<{ question_id: Id; code: Task }>>(path(id, 'code-tasks'));
    return Object.fromEntries(items.map((item) => [item.question_id, item.code]));
  },
};
