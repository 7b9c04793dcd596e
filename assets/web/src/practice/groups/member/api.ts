// A member's assignments and hand-ins.
import { http } from '../../../lib/api/http.ts';
import { allPages } from '../../../lib/api/pages.ts';
import type { Schemas } from '../../../lib/api/schemas.ts';

export type OwnAssignment = Schemas['OwnAssignment'];
export type OwnWork = Schemas['OwnWork'];
export type OwnQuestion = Schemas['OwnQuestion'];
export type OwnAnswer = Schemas['OwnAnswer'];

export const memberApi = {
  assignments: () => allPages((cursor) => http.get('/me/assignments', { query: { cursor } })),
  groups: () => allPages((cursor) => http.get('/groups', { query: { cursor } })),
  work: (id: string) => http.get('/me/assignments/{id}', { path: { id } }),
  // Without `positions`, it asks every question.
  start: (assignment_id: string, positions?: number[]) =>
    http.post('/me/practices', {
      body: { assignment_id, ...(positions && { assignment_questions: positions }) },
    }),
  handIn: (id: string, answer_ids: string[]) =>
    http.put('/me/assignments/{id}/hand-in', { path: { id }, body: { answer_ids } }),
  takeBack: (id: string) => http.delete('/me/assignments/{id}/hand-in', { path: { id } }),
  markRead: (id: string) => http.put('/interviews/{id}/hand-in/read', { path: { id } }),
};
