// The feedback on a practice, as the server has decided it.
import { get, post, put, remove } from './client.ts';
import type { Schemas } from './schemas.ts';
import type { Id } from './types.ts';

export type PracticeReview = Schemas['PracticeReview'];
export type ReviewedAnswer = Schemas['ReviewedAnswer'];
export type ReviewedPoint = Schemas['ReviewedPoint'];
export type Band = NonNullable<ReviewedAnswer['feedback']['band']>;
export type StepKind = ReviewedAnswer['feedback']['next']['kind'];
export type ImprovedAnswer = Schemas['ImprovedAnswer'];

const interviewPath = (id: Id): string => `/interviews/${encodeURIComponent(id)}`;
const answerPath = (id: Id, answer: Id): string =>
  `${interviewPath(id)}/answers/${encodeURIComponent(answer)}`;

export const reviewApi = {
  own: (id: Id) => get<PracticeReview>(`${interviewPath(id)}/review`),
  shared: (token: string) => get<PracticeReview>(`/shared/${encodeURIComponent(token)}/review`),
  claim: (id: Id, answer: Id, point: number) =>
    put<PracticeReview>(`${answerPath(id, answer)}/claims/${point}`, undefined),
  unclaim: (id: Id, answer: Id, point: number) =>
    remove<PracticeReview>(`${answerPath(id, answer)}/claims/${point}`),
  check: (id: Id) => post<PracticeReview>(`${interviewPath(id)}/check`),
  improve: (id: Id, answer: Id) => post<ImprovedAnswer>(`${answerPath(id, answer)}/improved`),
};
