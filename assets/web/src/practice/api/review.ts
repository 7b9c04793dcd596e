// The feedback on a practice, as the server has decided it.
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import type { Id } from '../../api/types.ts';
import type { Precondition } from '../../lib/api/versions.ts';

export type PracticeReview = Schemas['PracticeReview'];
export type ReviewedAnswer = Schemas['ReviewedAnswer'];
export type Coaching = Schemas['PracticeCoaching'];
export type ReviewedPoint = Schemas['ReviewedPoint'];
export type ReviewedConflict = PracticeReview['conflicts'][number];
export type KeyPointChoice = Schemas['KeyPointChoice'];
export type Band = NonNullable<ReviewedAnswer['feedback']['band']>;
export type ImprovedAnswer = Schemas['ImprovedAnswer'];

export const reviewApi = {
  own: (id: Id) => http.get('/interviews/{id}/review', { path: { id } }),
  coaching: (id: Id) => http.get('/interviews/{id}/coaching', { path: { id } }),
  shared: (token: string) => http.get('/shared/{token}/review', { path: { token } }),
  claim: (id: Id, answer: Id, point: number) =>
    http.put('/interviews/{id}/answers/{answer_id}/claims/{point}', {
      path: { id, answer_id: answer, point },
    }),
  unclaim: (id: Id, answer: Id, point: number) =>
    http.delete('/interviews/{id}/answers/{answer_id}/claims/{point}', {
      path: { id, answer_id: answer, point },
    }),
  dismiss: (id: Id, answer: Id, conflict: string) =>
    http.put('/interviews/{id}/answers/{answer_id}/dismissals/{conflict}', {
      path: { id, answer_id: answer, conflict },
    }),
  restore: (id: Id, answer: Id, conflict: string) =>
    http.delete('/interviews/{id}/answers/{answer_id}/dismissals/{conflict}', {
      path: { id, answer_id: answer, conflict },
    }),
  keyPoints: (id: Id, question: Id) =>
    http.get('/interviews/{id}/questions/{question_id}/key-points', {
      path: { id, question_id: question },
    }),
  chooseKeyPoints: (id: Id, question: Id, choice: KeyPointChoice, headers: Precondition) =>
    http.put('/interviews/{id}/questions/{question_id}/key-points', {
      headers,
      path: { id, question_id: question },
      body: choice,
    }),
  check: (id: Id) => http.post('/interviews/{id}/check', { path: { id } }),
  improve: (id: Id, answer: Id) =>
    http.post('/interviews/{id}/answers/{answer_id}/improved', { path: { id, answer_id: answer } }),
};
