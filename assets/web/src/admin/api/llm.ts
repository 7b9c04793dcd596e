// The language model's settings, for admins.
import { ApiError } from '../../api/client.ts';
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import { saveUnchanged } from '../../lib/api/versions.ts';

export type LlmSetup = Schemas['LlmSetupResponse'];
export type LlmServer = Schemas['LlmServerBody'];

const setup = (): Promise<LlmSetup> => http.get('/admin/llm');

export const llmApi = {
  setup,
  // Null until an upgrade is finalized.
  setupIfAvailable: (): Promise<LlmSetup | null> =>
    setup().catch((error: unknown) => {
      if (error instanceof ApiError && error.status === 409) return null;
      throw error;
    }),
  test: (server: LlmServer) => http.post('/admin/llm/test', { body: server }),
  save: (server: LlmServer, headers: Record<string, string>) =>
    http.put('/admin/llm', { headers, body: server }),
  remove: (seen: LlmSetup): Promise<void> =>
    saveUnchanged(seen, { read: setup, valuesOf: ({ stored }) => stored }, (headers) =>
      http.delete('/admin/llm', { headers }),
    ),
};
