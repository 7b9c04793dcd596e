// Starting a practice, and the caller's earlier practices and CV.
import type { Interview } from '../../api/types.ts';
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';

export type PracticeKit = Schemas['PracticeKit'];
export type PracticeHistory = Schemas['PracticeHistory'];
export type PracticeSummary = Schemas['PracticeSummary'];
export type PracticeStyle = NonNullable<Schemas['NewPractice']['style']>;

export const startApi = {
  kits: () => http.get('/me/practice-kits'),
  withKit: (kit_id: string, style: PracticeStyle): Promise<Interview> =>
    http.post('/me/practices', { body: { style, kit_id } }),
  removeCv: () => http.delete('/me/cv'),
  history: (limit: number, cursor?: string) =>
    http.get('/me/practices', { query: { limit, cursor } }),
};
