// A candidate's single-line details. The profile and its form show all of them.
import type { Schemas } from '../../lib/api/schemas.ts';
import { detailLabels } from '#messages';

export type DetailName = Exclude<keyof Schemas['CandidateDetails'], 'links' | 'other'>;
export const detailNames = Object.keys(detailLabels) as DetailName[];
