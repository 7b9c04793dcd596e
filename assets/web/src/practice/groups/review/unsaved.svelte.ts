// The comments that a coach is typing in one assignment: one for each answer, and one for each
// whole hand-in. Each stays on this device until the server has it as a draft.
import { ApiError } from '../../../api/client.ts';
import { ownDrafts } from '../../../lib/draft.svelte.ts';
import type { Slot } from '../../../lib/storage.ts';
import { unlessMissing } from '../../api/questions.ts';
import { type Comment, groupsApi } from '../api.ts';
import { trySave } from '../../../lib/api/versions.ts';
import { isEqual } from '../../../lib/merge.ts';

export type Target = Pick<Comment, 'answer_id' | 'from' | 'to'>;
// With `id`, it replaces that draft of `practice`, which read as `seen`.
export type Unsaved = Target &
  Pick<Comment, 'text' | 'band'> & { id?: string; practice?: string; seen?: Unsaved };

export function contentOf({ answer_id, from, to, text, band }: Unsaved): Unsaved {
  return { answer_id, from, to, text, band };
}

export function keyOf(interview: string, answer: string | null): string {
  return `${interview}/${answer ?? ''}`;
}

// A phone's keyboard would cover the answer, and a narrow window would scroll past it.
export function startsInBox(): boolean {
  return !matchMedia('(pointer: coarse), (max-width: 69.99rem)').matches;
}

async function replace(interview: string, comment: Unsaved): Promise<Unsaved | null> {
  const { id, seen = comment } = comment;
  if (!id) return null;

  const body = contentOf(comment);
  const source = {
    read: (): Promise<Unsaved> => groupsApi.draft(interview, id),
    valuesOf: contentOf,
  };
  const result = await trySave(seen, source, (headers) =>
    groupsApi.editDraft(interview, id, body, headers),
  );
  if ('saved' in result) return result.saved;

  // A retry after a lost response finds its own text.
  return isEqual(contentOf(result.newer), body) ? result.newer : null;
}

export class UnsavedComments {
  // Counts changes to the server's drafts.
  revision = $state(0);
  // Whether the next hand-in opens in the comment box.
  isTyping = startsInBox();
  private all = $state.raw<Record<string, Unsaved>>({});
  private readonly slot: Slot<Record<string, Unsaved>>;
  private queue: Promise<unknown> = Promise.resolve();

  constructor(assignment: string) {
    this.slot = ownDrafts('review').slot(assignment);
    this.read();
  }

  read(): void {
    this.all = this.slot.read() ?? {};
  }

  get(key: string): Unsaved | undefined {
    return this.all[key];
  }

  set(key: string, comment: Unsaved | null): void {
    const entries = Object.entries(this.all).filter(([other]) => other !== key);
    if (comment) entries.push([key, comment]);
    this.all = Object.fromEntries(entries);
    this.slot.write(entries.length > 0 ? this.all : null);
  }

  keysOf(interview: string): string[] {
    return Object.keys(this.all).filter((key) => key.startsWith(interview));
  }

  // Saves run one after the other, so that no comment is added twice.
  save(key: string): Promise<void> {
    const saving = this.queue.then(() => this.upload(key));
    this.queue = saving.catch(() => undefined);
    return saving;
  }

  // A hand-in that was taken back holds up no other.
  async saveForSending(keys = Object.keys(this.all)): Promise<void> {
    for (const key of keys) {
      await this.save(key).catch((error: unknown) => {
        if (!(error instanceof ApiError && error.status === 404)) throw error;
      });
    }
  }

  private async upload(key: string): Promise<void> {
    const comment = this.get(key);
    if (!comment?.text.trim()) return;
    const [interview = ''] = key.split('/');
    // If another tab has changed, sent or deleted the draft, this one is added beside it.
    const edited = await unlessMissing(replace(comment.practice ?? interview, comment));
    const saved = edited || (await groupsApi.addDraft(interview, contentOf(comment)));

    // What was typed during the request continues the same draft.
    const now = this.get(key);
    const practice = edited ? (comment.practice ?? interview) : interview;
    this.set(
      key,
      now && now !== comment ? { ...now, id: saved.id, practice, seen: contentOf(saved) } : null,
    );
    this.revision += 1;
  }
}
