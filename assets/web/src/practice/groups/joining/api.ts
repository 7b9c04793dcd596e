// Joining a group, and a coach's list of invited people.
import { http } from '../../../lib/api/http.ts';
import type { Schemas } from '../../../lib/api/schemas.ts';
import { fileForm, type ListOptions } from '../../../shared/imports/api.ts';

interface NewAccount {
  token: string;
  display_name: string;
  email: string;
  password: string;
}

const ROW = '/groups/{id}/rows/{row}';
const ROW_MEMBER = '/groups/{id}/rows/{row}/member';

function listBody(source: File | string, options: ListOptions): object {
  const fields = { ...options, without_address: true };
  return typeof source === 'string' ? { ...fields, text: source } : fileForm(source, fields);
}

export const joiningApi = {
  check: (token: string) => http.post('/groups/join/check', { body: { token } }),
  createAccount: (body: NewAccount) => http.post('/groups/join/account', { body }),
  join: (token: string) => http.post('/groups/join', { body: { token } }),
  confirm: (token: string, combine: boolean, password = '') =>
    http.post('/me/email/confirm', { body: { token, combine, ...(password && { password }) } }),
  invitations: (id: string) => http.get('/groups/{id}/invitations', { path: { id } }),
  preview: (id: string, source: File | string, options: ListOptions) =>
    http.post('/groups/{id}/invitations/preview', {
      path: { id },
      body: listBody(source, options),
    }),
  invite: (id: string, source: File | string, options: ListOptions) =>
    http.post('/groups/{id}/invitations', { path: { id }, body: listBody(source, options) }),
  remove: (id: string, invitation: string) =>
    http.delete('/groups/{id}/invitations/{invitation}', { path: { id, invitation } }),
  correct: (id: string, row: string, body: Schemas['ClassListRowPatch']) =>
    http.patch(ROW, { path: { id, row }, body }),
  removeRow: (id: string, row: string) => http.delete(ROW, { path: { id, row } }),
  listCheck: (id: string) => http.get('/groups/{id}/list-check', { path: { id } }),
  finishCheck: (id: string, body: Schemas['ListCheckBody']) =>
    http.post('/groups/{id}/list-check', { path: { id }, body }),
  attach: (id: string, row: string, person_id: string | null) =>
    person_id
      ? http.put(ROW_MEMBER, { path: { id, row }, body: { person_id } })
      : http.delete(ROW_MEMBER, { path: { id, row } }),
};
