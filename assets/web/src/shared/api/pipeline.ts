// Calls for lists of candidates and the actions on them.
import { http, urlOf } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import { saveOnLatest } from '../../lib/api/versions.ts';
import { concerns } from './applications.ts';
import type { Id, InviteLink, Person } from '../../api/types.ts';

export type Stage = Schemas['PipelineStage'];
export type Status = Schemas['CandidateStatus'];
export type PipelineRow = Schemas['PipelineCandidate'];
export type PipelinePage = Schemas['PipelineResponse'];
export type ListedCandidate = Schemas['CandidateListItem'];
export type Marks = Omit<Schemas['CandidateMarksBody'], 'people'>;
export type Closing = Schemas['ClosingResponse'];
export type ClosingCandidate = Schemas['ClosingCandidate'];
export type Expected = Schemas['ExpectedCandidate'];
export type RoundChange = 'move' | 'skip';
export type KitUpdate = Schemas['KitUpdate'];

// Query parameters. Empty ones are left out.
export type Query = Record<string, string>;

// The server's limit on the candidates of one request.
export const BATCH_MAX = 100;
const LIGHT = { people: false };

// Sends one request at a time, and stops at the first failure.
async function inBatches<Item, T>(
  all: readonly Item[],
  send: (batch: Item[]) => Promise<T>,
): Promise<T[]> {
  const responses: T[] = [];
  for (let from = 0; from < all.length; from += BATCH_MAX) {
    responses.push(await send(all.slice(from, from + BATCH_MAX)));
  }
  return responses;
}

export function expectedOf({ person_id, stage, round, status }: PipelineRow): Expected {
  return { person_id, stage, round, status_at: status?.at ?? null };
}

// A decision was refused because one of these candidates has changed.
export class Overtaken extends Error {
  readonly people: Id[];
  // The number of candidates that earlier requests saved.
  readonly saved: number;

  constructor(people: Id[], saved: number) {
    super();
    this.people = people;
    this.saved = saved;
  }
}

function decide<T>(
  seen: readonly Expected[],
  send: (selection: { people: Id[]; expected: Expected[] }) => Promise<T>,
): Promise<T[]> {
  let saved = 0;
  return inBatches(seen, async (expected) => {
    const people = expected.map((row) => row.person_id);
    const response = await send({ people, expected }).catch((error: unknown) => {
      throw concerns(error, 'expected') ? new Overtaken(people, saved) : error;
    });
    saved += people.length;
    return response;
  });
}

export const pipeline = {
  // These four return the position with an empty `people`.
  position: (id: Id) => http.get('/positions/{id}', { path: { id }, query: LIGHT }),
  close: (id: Id) => http.post('/positions/{id}/close', { path: { id }, query: LIGHT }),
  adoptKit: (id: Id, kit: string, version: number) =>
    saveOnLatest(
      () => http.get('/positions/{id}', { path: { id }, query: LIGHT }),
      (headers) =>
        http.put('/positions/{id}/kits/{kit}', {
          headers,
          path: { id, kit },
          query: LIGHT,
          body: { version },
        }),
    ),
  reopen: (id: Id) => http.post('/positions/{id}/reopen', { path: { id }, query: LIGHT }),

  positions: (query: Query) => http.get('/positions', { query }),
  page: (id: Id, query: Query) => http.get('/positions/{id}/pipeline', { path: { id }, query }),
  everyone: (query: Query) => http.get('/candidates', { query }),
  ids: async (id: Id, query: Query): Promise<Id[]> =>
    (await http.get('/positions/{id}/pipeline/ids', { path: { id }, query })).people,
  row: (id: Id, person: Id) =>
    http.get('/positions/{id}/candidates/{person}', { path: { id, person } }),
  rows: async (id: Id, all: readonly Id[]): Promise<PipelineRow[]> => {
    const pages = await inBatches(all, (people) =>
      pipeline.page(id, { people: people.join(','), sort: 'name', limit: String(BATCH_MAX) }),
    );
    return pages.flatMap((page) => page.items);
  },
  setStatus: async (id: Id, seen: readonly Expected[], status: Status | null, reason = '') => {
    const done = await decide(seen, (selection) =>
      http.put('/positions/{id}/pipeline/status', {
        path: { id },
        body: { ...selection, status, reason },
      }),
    );
    return { items: done.flatMap((one) => one.items) };
  },
  changeRound: (id: Id, change: RoundChange, seen: readonly Expected[], round: string) =>
    decide(seen, (selection) =>
      http.post(`/positions/{id}/pipeline/${change}`, {
        path: { id },
        body: { ...selection, round },
      }),
    ),
  offer: (id: Id, person_id: Id) =>
    http.post('/positions/{id}/pipeline/offer', { path: { id }, body: { person_id } }),
  mark: (id: Id, all: readonly Id[], marks: Marks) =>
    inBatches(all, (people) =>
      http.put('/positions/{id}/pipeline/marks', { path: { id }, body: { people, ...marks } }),
    ),
  // Returns how many were not in the other position yet.
  copy: async (id: Id, all: readonly Id[], to: Id, agreed: boolean): Promise<number> => {
    const done = await inBatches(all, (people) =>
      http.post('/positions/{id}/pipeline/copy', { path: { id }, body: { people, to, agreed } }),
    );
    return done.reduce((sum, one) => sum + one.added, 0);
  },
  retention: (id: Id) => http.get('/positions/{id}/retention', { path: { id } }),
  closing: (id: Id) => http.get('/positions/{id}/closing', { path: { id } }),
  conclude: (id: Id, body: Schemas['ClosingBody']) =>
    http.post('/positions/{id}/closing', { path: { id }, body }),
  exportUrl: (id: Id, query: Query) => urlOf('/positions/{id}/export', { path: { id }, query }),

  inviteInterviewer: (display_name: string, email: string): Promise<Person & InviteLink> =>
    http.post('/people', { body: { display_name, email, role: 'interviewer' } }),
};
