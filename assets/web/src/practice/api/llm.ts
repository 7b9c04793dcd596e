// What a person asks a language model about one of their answers. Nothing of it is stored.
import type { Id } from '../../api/types.ts';
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';

export type CoachReply = Schemas['CoachQuestionResponse'];

export function askCoach(id: Id, answer: Id, question: string): Promise<CoachReply> {
  return http.post('/interviews/{id}/answers/{answer_id}/ask', {
    path: { id, answer_id: answer },
    body: { question },
  });
}
