// Calls for lists of candidates and the actions on them.
import { http, urlOf } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import { locale } from '../../lib/locale.ts';
import type { Id, InviteLink, Person } from '../../api/types.ts';

export type Stage = Schemas['PipelineStage'];
export type Status = Schemas['CandidateStatus'];
export type PipelineRow = Schemas['PipelineCandidate'];
export type PipelinePage = Schemas['PipelineResponse'];
export type ListedCandidate = Schemas['CandidateListItem'];
export type Marks = Omit<Schemas['CandidateMarksBody'], 'people'>;
export type Waiting = Schemas['WaitingCancellation'];
export type Closing = Schemas['ClosingResponse'];
export type ClosingCandidate = Schemas['ClosingCandidate'];
export type RoundChange = 'move' | 'skip';
export type KitUpdate = Schemas['KitUpdate'];

// Query parameters. Empty ones are left out.
export type Query = Record<string, string>;

// The server's limit on the candidates of one request.
export const BATCH_MAX = 100;
const LIGHT = { people: false };

// Sends one request at a time, and stops at the first failure.
async function inBatches<T>(all: readonly Id[], send: (people: Id[]) => Promise<T>): Promise<T[]> {
  const responses: T[] = [];
  for (let from = 0; from < all.length; from += BATCH_MAX) {
    responses.push(await send(all.slice(from, from + BATCH_MAX)));
  }
  return responses;
}

export const pipeline = {
  // These four return the position with an empty `people`.
  position: (id: Id) => http.get('/positions/{id}', { path: { id }, query: LIGHT }),
  close: (id: Id) => http.post('/positions/{id}/close', { path: { id }, query: LIGHT }),
  adoptKit: (id: Id, kit: string, version: number) =>
    http.put('/positions/{id}/kits/{kit}', { path: { id, kit }, query: LIGHT, body: { version } }),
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
  setStatus: async (id: Id, all: readonly Id[], status: Status | null, reason = '') => {
    const done = await inBatches(all, (people) =>
      http.put('/positions/{id}/pipeline/status', {
        path: { id },
        body: { people, status, reason },
      }),
    );
    return { items: done.flatMap((one) => one.items), waiting: done.flatMap((one) => one.waiting) };
  },
  changeRound: (id: Id, change: RoundChange, all: readonly Id[], round: string) =>
    inBatches(all, (people) =>
      http.post(`/positions/{id}/pipeline/${change}`, { path: { id }, body: { people, round } }),
    ),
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
  closing: (id: Id) => http.get('/positions/{id}/closing', { path: { id } }),
  conclude: (id: Id, people: readonly Id[], message: Schemas['TemplateText'] | null) =>
    http.post('/positions/{id}/closing', { path: { id }, body: { people, message } }),
  exportUrl: (id: Id, query: Query) =>
    urlOf('/positions/{id}/export', {
      path: { id },
      query: { ...query, language: locale.language as Schemas['Language'] },
    }),

  inviteInterviewer: (display_name: string, email: string): Promise<Person & InviteLink> =>
    http.post('/people', { body: { display_name, email, role: 'interviewer' } }),
};
