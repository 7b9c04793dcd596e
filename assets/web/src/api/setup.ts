// The first run of a server, and what the server is used for.
import { post, put } from './client.ts';
import type { Schemas } from './schemas.ts';
import type { Me } from './types.ts';

export type Purpose = Me['purpose'];
export type OfferedModel = Schemas['SetupStatusResponse']['models'][number];

export const setupApi = {
  run: (body: Schemas['SetupBody']) => post<object>('/setup', body),
  setPurpose: (purpose: Purpose) => put<object>('/admin/purpose', { purpose }),
};
