// The question library: its search, and its suggestions for a job.
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';

export type LibraryQuestion = Schemas['KitLibraryQuestion'];

export function searchLibrary(q: string): Promise<Schemas['KitLibraryResponse']> {
  return http.get('/kit-library', { query: { q } });
}

// An empty title is taken from the ad.
export function suggestKit(title: string, ad: string): Promise<Schemas['KitSuggestionResponse']> {
  return http.post('/kit-suggestions', { body: { title, ad } });
}
