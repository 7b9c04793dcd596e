// The two ways to a draft of one's own: an empty kit, and a copy of another.
import { hiring, type WholeKit } from '../api/hiring.ts';
import { kits as s } from '#messages';
import { saveDraft } from '../hiring/kits/api.ts';
import { newKitId } from '../hiring/kits/newId.ts';
import { closed, copied, opened } from './edit.ts';
import { free, slug, taken } from './ids.ts';

const freeId = async (wanted: string): Promise<string> => free(wanted, taken(await hiring.kits()));

// Each gives the id under which the draft is kept.
export async function begun(title: string): Promise<string> {
  const id = await newKitId(`empty ${title}`, () => freeId(slug(title) || 'kit'));
  await saveDraft(closed(opened({ id, title, role: title })), null);
  return id;
}

export async function duplicated(kit: WholeKit): Promise<string> {
  const id = await newKitId(`copy ${kit.id}`, () => freeId(kit.id));
  await saveDraft(copied(kit, id, s.copyOf({ title: kit.title })), null);
  return id;
}
