// The content, speech and voice models: what each node has, and installing the pinned ones.
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';

export type ModelStatus = Schemas['ModelStatus'];
export type ModelKind = ModelStatus['kind'];
export type ModelChoice = ModelStatus['choices'][number];
export type NodeModel = ModelStatus['nodes'][number];

export const modelsApi = {
  list: () => http.get('/admin/models'),
  // Without a size, the server chooses by its memory.
  install: (kind: ModelKind, size?: string) =>
    http.post('/admin/models/{kind}/install', { path: { kind }, body: { size } }),
};
