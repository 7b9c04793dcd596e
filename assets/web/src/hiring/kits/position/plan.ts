// A position that waits for its kit. This device keeps it until the kit is published.
import { hiring } from '../../../api/hiring.ts';
import { freshId } from '../../../api/id.ts';
import { closed, opened } from '../../../kits/edit.ts';
import { free, slug, taken } from '../../../kits/ids.ts';
import { ownDrafts } from '../../../lib/draft.svelte.ts';
import type { Slot } from '../../../lib/storage.ts';
import { saveDraft } from '../api.ts';
import { suggestKit } from '../library.ts';
import { newKitId } from '../newId.ts';
import { kitLanguage } from './kitLanguage.ts';
import type { Language } from '../../../shared/languages/languages.ts';

export interface PositionInput {
  title: string;
  ad: string;
  interviewers: string[];
  // The spoken language, and that of the candidates' pages and emails.
  language: string;
  pageLanguage?: Language | '';
  restricted: boolean;
}

// The texts of the questions that the user added or removed. No change of role undoes that.
export interface OwnChoices {
  added: string[];
  removed: string[];
}

export interface PositionPlan extends PositionInput {
  // The id of the competency that the phone screen assesses.
  screen: string;
  // The role that the user chose in place of the nearest.
  roleId?: string;
  choices?: OwnChoices;
  // Set once the position exists, so that another attempt does not create a second one.
  positionId?: string;
}

// The plans that the browser refused to store. They last until the next reload.
const unstored = new Map<string, PositionPlan | null>();

export function planOf(kitId: string): Slot<PositionPlan> {
  const slot = ownDrafts('position').slot<PositionPlan>(`kit.${kitId}`);
  return {
    read: () => unstored.get(kitId) ?? slot.read(),
    write(plan) {
      const isStored = slot.write(plan);
      unstored.set(kitId, isStored ? null : plan);
      return isStored;
    },
  };
}

// An id that follows a restricted title would collide with a colleague's, and so reveal it.
function kitIdFor({ title, restricted }: PositionInput): Promise<string> {
  return newKitId(`position ${restricted} ${title}`, async () =>
    restricted ? freshId() : free(slug(title) || 'kit', taken(await hiring.kits())),
  );
}

// Saves a drafted kit for the position, and returns its id.
export async function draftKit(input: PositionInput): Promise<string> {
  const suggestion = suggestKit(input.title, input.ad, { language: kitLanguage(input) });
  const [{ kit }, id] = await Promise.all([suggestion, kitIdFor(input)]);
  await saveDraft(closed(opened({ ...kit, id })), null, input.restricted);
  planOf(id).write({ ...input, screen: kit.competencies[0]?.id ?? '' });
  return id;
}

// Saves an empty kit for the position, and returns its id.
export async function emptyKit(input: PositionInput): Promise<string> {
  const id = await kitIdFor(input);
  const title = input.title.trim();
  await saveDraft(closed(opened({ id, title, role: title })), null, input.restricted);
  planOf(id).write({ ...input, screen: '' });
  return id;
}
