// The requests that set, change, copy and email an assignment.
import { assignmentEditorText as s } from '#messages';
import { http } from '../../../lib/api/http.ts';
import { allPages } from '../../../lib/api/pages.ts';
import type { Schemas } from '../../../lib/api/schemas.ts';
import type { Precondition } from '../../../lib/api/versions.ts';
import { conflict, type Group, groupsApi } from '../api.ts';

export type Recipients = Schemas['GroupRecipients'];
export type EmailRequest = Pick<Schemas['NewAssignment'], 'email_to' | 'email_at_opening'>;

const LIBRARY_PAGE = 20;

export const editorApi = {
  groups: () => allPages((cursor) => http.get('/groups', { query: { cursor, limit: 200 } })),
  read: (id: string) => http.get('/assignments/{id}', { path: { id } }),
  create: (id: string, body: Schemas['NewAssignment']) =>
    http.post('/groups/{id}/assignments', { path: { id }, body }).catch(conflict(s.cannotSet)),
  change: (id: string, body: Schemas['AssignmentChange'], headers: Precondition) =>
    http.put('/assignments/{id}', { headers, path: { id }, body }).catch(conflict(s.cannotChange)),
  copy: (id: string, body: Schemas['AssignmentCopy']) =>
    http.post('/assignments/{id}/copies', { path: { id }, body }).catch(conflict(s.cannotSet)),
  term: async (id: string) => (await groupsApi.table(id, { limit: 1 })).assignments,
  copyTerm: (id: string, body: Schemas['TermCopy']): Promise<Group> =>
    http.post('/groups/{id}/copies', { path: { id }, body }).catch(conflict(s.cannotCopy)),

  library: (q: string, cursor?: string) =>
    http.get('/me/questions', { query: { q, cursor, job: 'none', limit: LIBRARY_PAGE } }),
  adQuestions: (id: string, ad: string) =>
    http.post('/groups/{id}/ad-questions', { path: { id }, body: { ad } }),
  preview: (id: string, body: Schemas['AssignmentDraft']) =>
    http.post('/groups/{id}/assignment-preview', { path: { id }, body }),
  keyPointChoices: (id: string, question: string) =>
    http.post('/groups/{id}/key-point-choices', { path: { id }, body: { question } }),

  recipients: (id: string) => http.get('/groups/{id}/recipients', { path: { id } }),
  toRemind: (id: string) => http.get('/assignments/{id}/recipients', { path: { id } }),
  remind: (id: string, email_to: string[]) =>
    http
      .post('/assignments/{id}/reminder', { path: { id }, body: { email_to } })
      .catch(conflict(s.cannotRemind)),
};

// Requests name the people that the coach was shown, so that no one else gets the email.
export function reachedIds(shown: Recipients | null): string[] {
  if (!shown?.sends_email) return [];
  return shown.people.flatMap((one) => (one.left_out ? [] : (one.person_id ?? [])));
}
