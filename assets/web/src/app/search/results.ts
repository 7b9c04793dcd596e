// Searches for the command palette, which loads this file when a member of staff first types.
import { saying } from '../../api/client.ts';
import { http } from '../../lib/api/http.ts';
import type { Schemas } from '../../lib/api/schemas.ts';
import type { Command } from '../../commands.svelte.ts';
import { go } from '../../router.svelte.ts';
import { roleName } from '../../shared/people/roleNames.ts';
import { searchText as s, t } from '#messages';

export interface Results {
  items: Command[];
  // What to say under the list, given how many entries it has.
  status: (count: number) => string;
}

export async function search(words: string): Promise<Results> {
  let found: Schemas['SearchResponse'];
  try {
    found = await http.get('/search', { query: { q: words } });
  } catch (error) {
    return { items: [], status: () => saying(error) };
  }
  const items = [
    ...found.candidates.map(({ id, display_name, email, positions }) =>
      link(`candidate-${id}`, display_name, `/candidates/${id}`, [
        s.candidate,
        ...positions,
        email,
      ]),
    ),
    ...found.positions.map(({ id, title, closed }) =>
      link(`position-${id}`, title, `/positions/${id}`, [closed ? s.closedPosition : s.position]),
    ),
    ...found.people.map(({ id, display_name, email, email_unconfirmed, role, is_coach }) =>
      link(`person-${id}`, display_name, `/people?q=${encodeURIComponent(email)}`, [
        roleName(role, is_coach),
        ...(email_unconfirmed ? [t.addressNotConfirmed] : []),
        email,
      ]),
    ),
  ];
  return {
    items,
    status: (count) => (found.more ? s.more : count > 0 ? s.count({ n: count }) : s.none),
  };
}

function link(id: string, label: string, to: string, details: (string | null)[]): Command {
  return { id, label, detail: details.filter(Boolean).join(' · '), run: () => go(to) };
}
