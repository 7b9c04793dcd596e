// Allows a person to coach, and gives groups a new coach.
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';

export type GroupToHandOver = Schemas['GroupToHandOver'];

export async function allowCoaching(id: string, isAllowed: boolean): Promise<void> {
  if (isAllowed) await http.put('/people/{id}/coach', { path: { id } });
  else await http.delete('/people/{id}/coach', { path: { id } });
}

export async function setCoaches(
  groups: readonly GroupToHandOver[],
  person_ids: string[],
): Promise<void> {
  for (const { id } of groups) {
    await http.put('/groups/{id}/coaches', { path: { id }, body: { person_ids } });
  }
}
