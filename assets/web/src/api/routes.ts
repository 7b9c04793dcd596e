// The calls that any user's pages make.
import { http, textOf } from '../lib/api/http.ts';
import type { Precondition } from '../lib/api/versions.ts';
import type {
  Career,
  Id,
  Interview,
  Invitation,
  NextQuestion,
  PracticeContext,
  Report,
} from './types.ts';

// A page of a list; more are asked for with `next`.
const PAGE = 50;
// Events are asked for in larger steps: a practice has a few dozen.
const EVENTS = 500;

const enc = encodeURIComponent;

export const api = {
  setupNeeded: () => http.get('/setup'),

  signIn: (email: string, password: string, code: string) =>
    http.post('/auth/login', { body: { email, password, ...(code ? { code } : {}) } }),
  sessions: () => http.get('/me/sessions'),
  endSession: (id: Id) => http.delete('/me/sessions/{id}', { path: { id } }),
  endOtherSessions: () => http.delete('/me/sessions'),
  changePassword: (body: { current_password: string; new_password: string }) =>
    http.post('/me/password', { body }),
  beginTotp: (password: string) => http.post('/me/totp', { body: { password } }),
  confirmTotp: (code: string) => http.post('/me/totp/confirm', { body: { code } }),
  removeTotp: (password: string) => http.delete('/me/totp', { body: { password } }),
  providers: () => http.get('/auth/oidc'),
  signOut: () => http.post('/auth/logout', { body: {} }),
  invitation: (token: string): Promise<Invitation> =>
    http.post('/auth/invite', { body: { token } }),
  accept: (body: { token: string; display_name?: string; password?: string }) =>
    http.post('/auth/accept', { body }),

  me: () => http.get('/me'),
  context: (): Promise<PracticeContext> => http.get('/me/context'),
  saveContext: (body: PracticeContext, headers: Precondition): Promise<PracticeContext> =>
    http.put('/me/context', { body, headers }),
  uploadCv: (file: File) => {
    const body = new FormData();
    body.append('file', file);
    return http.post('/me/cv', { body });
  },
  ledger: () => http.get('/me/ledger'),
  profile: () => http.get('/me/profile'),
  tellCareer: (body: Career, headers: Precondition) => http.put('/me/profile', { body, headers }),
  // The own ones, or those of the service account `id`.
  tokens: (id?: Id) =>
    id ? http.get('/people/{id}/tokens', { path: { id } }) : http.get('/me/tokens'),
  addToken: (body: { name: string; read_only: boolean; expires_in: number }, id?: Id) =>
    id
      ? http.post('/people/{id}/tokens', { path: { id }, body })
      : http.post('/me/tokens', { body }),
  removeToken: (token: Id, id?: Id) =>
    id
      ? http.delete('/people/{id}/tokens/{token}', { path: { id, token } })
      : http.delete('/me/tokens/{token}', { path: { token } }),

  consent: (id: Id) => http.get('/interviews/{id}/consent', { path: { id } }),
  answerConsent: (id: Id, body: { given: boolean; sha256: string }) =>
    http.post('/interviews/{id}/consent', { path: { id }, body }),

  // The path is the server's own; asked without a socket it says what it knows of those that failed.
  whyNoSocket: async (path: string): Promise<string> => {
    const answer = (await (await fetch(path)).json()) as { code?: string; detail?: string };
    return answer.code === 'room.blocked' ? (answer.detail ?? '') : '';
  },

  interviews: (cursor?: string) => http.get('/interviews', { query: { limit: PAGE, cursor } }),
  interview: (id: Id): Promise<Interview> => http.get('/interviews/{id}', { path: { id } }),
  // Without a kit: own questions, or with none the coach chooses each.
  startOwn: (questions: readonly string[], mode: string, title: string): Promise<Interview> =>
    http.post('/interviews', {
      body: { kind: 'practice', mode, title, ...(questions.length > 0 ? { questions } : {}) },
    }),
  letIn: (id: Id, person_id: Id, part: string) =>
    http.post('/interviews/{id}/members', { path: { id }, body: { person_id, part } }),
  begin: (id: Id): Promise<Interview> => http.post('/interviews/{id}/start', { path: { id } }),
  ticket: (id: Id) => http.post('/interviews/{id}/ticket', { path: { id } }),
  events: (id: Id, after: number) =>
    http.get('/interviews/{id}/events', { path: { id }, query: { after, limit: EVENTS } }),
  speech: () => http.get('/speech'),

  nextQuestion: (id: Id): Promise<NextQuestion> =>
    http.post('/interviews/{id}/questions/next', { path: { id } }),
  readings: (id: Id) => http.get('/interviews/{id}/readings', { path: { id } }),

  checkQuestion: (id: Id, text: string) =>
    http.post('/interviews/{id}/questions/check', { path: { id }, body: { text } }),
  interviewerSide: (id: Id) => http.get('/interviews/{id}/interviewer', { path: { id } }),
  report: (id: Id): Promise<Report> => http.get('/interviews/{id}/report', { path: { id } }),
  shared: (token: string): Promise<Report> => http.get('/shared/{token}', { path: { token } }),
  exportUrl: (id: Id, format: string) => `/api/v1/interviews/${enc(id)}/export?format=${format}`,
  markdown: (id: Id) =>
    textOf('/interviews/{id}/export', { path: { id }, query: { format: 'md' } }),
  feedback: (id: Id, body: { accurate: boolean; note?: string }) =>
    http.post('/interviews/{id}/feedback', { path: { id }, body }),
};
