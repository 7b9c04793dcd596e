// A member's assignments and hand-ins.
import { http } from '../../../lib/api/http.ts';
import { allPages } from '../../../lib/api/pages.ts';
import type { Schemas } from '../../../lib/api/schemas.ts';

export type OwnAssignment = Schemas['OwnAssignment'];

export const memberApi = {
  assignments: () => allPages((cursor) => http.get('/me/assignments', { query: { cursor } })),
  groups: () => allPages((cursor) => http.get('/groups', { query: { cursor } })),
  start: (assignment_id: string) => http.post('/me/practices', { body: { assignment_id } }),
  handIn: (id: string) => http.put('/interviews/{id}/hand-in', { path: { id } }),
  takeBack: (id: string) => http.delete('/interviews/{id}/hand-in', { path: { id } }),
  markRead: (id: string) => http.put('/interviews/{id}/hand-in/read', { path: { id } }),
};
