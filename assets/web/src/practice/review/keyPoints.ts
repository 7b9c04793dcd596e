// A choice of key points, as it is shown and as it is sent.
import type { Schemas } from '../../lib/api/schemas.ts';

export type KeyPoints = Schemas['ChosenKeyPoints'];

export function choiceOf({ source, question, points }: KeyPoints): Schemas['KeyPointChoice'] {
  return source === 'own' ? { source, points } : { source, question };
}
