// Everyone who may coach a group, admins included.
import { http } from '../../lib/api/http.ts';
import { allPages } from '../../lib/api/pages.ts';
import type { Schemas } from '../../lib/api/schemas.ts';

export async function possibleCoaches(): Promise<Schemas['Colleague'][]> {
  const read = (cursor?: string) => http.get('/coaches', { query: { cursor, limit: 200 } });
  return (await allPages(read)).items;
}
