// The two ways to a draft of one's own: an empty kit, and a copy of another.
import { hiring, type WholeKit } from '../api/hiring.ts';
import { kits as s } from '#messages';
import { saveDraft } from '../hiring/kits/api.ts';
import { closed, copied, opened } from './edit.ts';
import { free, slug, taken } from './ids.ts';

// Each gives the id under which the draft is kept.
export async function begun(title: string): Promise<string> {
  const id = free(slug(title) || 'kit', taken(await hiring.kits()));
  await saveDraft(closed(opened({ id, title, role: title })), null);
  return id;
}

export async function duplicated(kit: WholeKit): Promise<string> {
  const id = free(kit.id, taken(await hiring.kits()));
  await saveDraft(copied(kit, id, s.copyOf({ title: kit.title })), null);
  return id;
}
