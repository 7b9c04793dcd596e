// Saves the reader's notes as they are typed, retries, and merges what another tab saved.
import type { Id } from '../../api/types.ts';
import { backoffMs } from '../../room/backoff.ts';
import type { Content, Entry } from './api.ts';
import type { NoteDrafts, Page, Pages } from './drafts.ts';
import { isSame, merge } from './merge.ts';

// The page for notes that belong to no question.
export const GENERAL = 'general';
export const BLANK: Content = { text: '', ticks: [], shared: false };
// A save follows a pause in typing, and comes at least this often for a typist who never pauses.
export const PAUSE_MS = 700;
export const WAIT_MAX_MS = 5_000;

export type SaveState = 'saving' | 'saved' | 'retrying' | 'refused';

// The server, the clock and the screen. Tests replace them.
export interface Environment {
  read(): Promise<Entry[]>;
  save(page: string, content: Content, revision: number): Promise<Entry>;
  later(ms: number, run: () => void): () => void;
  changed(): void;
}

interface Failure {
  status?: number;
  message?: string;
  fields?: readonly { detail: string }[];
  retryAfterMs?: number;
}

export class NotebookSync {
  pages: Pages = {};
  colleagues: readonly Entry[] = [];
  // Whether the first read failed, so that notes on the server may be missing here.
  unread = false;
  // False if a reload would lose unsaved notes.
  stored = true;
  // Why the server refused a page. The next edit of that page tries again.
  readonly refusals = new Map<string, string>();
  private loaded = false;
  // Whether a read is owed. It stays so until one succeeds.
  private stale = true;
  private failures = 0;
  private stopped = false;
  private queue: Promise<unknown> = Promise.resolve();
  private cancelPause: (() => void) | null = null;
  private cancelDeadline: (() => void) | null = null;
  private readonly env: Environment;
  private readonly drafts: NoteDrafts;
  private readonly me: Id;

  constructor(env: Environment, drafts: NoteDrafts, me: Id) {
    this.env = env;
    this.drafts = drafts;
    this.me = me;
    for (const [key, page] of drafts.adopt()) {
      const known = this.pages[key];
      const [older, newer] =
        known && known.revision > page.revision ? [page, known] : [known, page];
      const local = older ? merge(older.base, older.local, newer.local) : newer.local;
      this.pages[key] = { ...newer, local };
    }
    this.store();
  }

  state(key: string): SaveState | null {
    const page = this.pages[key];
    if (!page) return null;
    if (!isUnsaved(page)) return page.revision > 0 ? 'saved' : null;
    if (this.refusals.has(key)) return 'refused';
    return this.failures > 0 ? 'retrying' : 'saving';
  }

  edit(key: string, change: Partial<Content>): void {
    const page = this.page(key);
    this.refusals.delete(key);
    this.update(key, { ...page, local: { ...page.local, ...change } });
    this.flushIn(PAUSE_MS);
    this.cancelDeadline ??= this.env.later(WAIT_MAX_MS, () => void this.flush());
  }

  // Reads the notebook again, then saves what is unsaved or was refused.
  refresh(): Promise<boolean> {
    this.refusals.clear();
    return this.run(true);
  }

  // Saves everything now. Resolves to true once the server has it.
  flush(): Promise<boolean> {
    return this.run(this.stale);
  }

  // Tries once more. What is still unsaved stays in the browser for the next page.
  stop(): void {
    this.stopped = true;
    void this.run(false);
  }

  // One request at a time, so that a slow read cannot undo a later save.
  private run(read: boolean): Promise<boolean> {
    this.cancelPause?.();
    this.cancelDeadline?.();
    this.cancelDeadline = null;
    const done = this.queue.then(async () => {
      try {
        if (read) await this.read();
        for (const key of Object.keys(this.pages)) await this.save(key);
        this.failures = 0;
      } catch (error) {
        this.unread = !this.loaded;
        this.fail(error as Failure);
      }
      this.env.changed();
      return !Object.values(this.pages).some(isUnsaved);
    });
    this.queue = done;
    return done;
  }

  private async read(): Promise<void> {
    this.stale = true;
    const entries = await this.env.read();
    this.colleagues = entries.filter(({ by }) => by !== this.me);
    for (const entry of entries.filter(({ by }) => by === this.me)) {
      const key = entry.question_id ?? GENERAL;
      const { base, revision, local, sent } = this.page(key);
      if (entry.revision === revision) continue;
      const theirs = contentOf(entry);
      const isOwnSave = sent !== undefined && isSame(sent, theirs);
      // An older revision comes from a node that is behind, or from a restored backup.
      const merged = isOwnSave || entry.revision < revision ? local : merge(base, local, theirs);
      this.update(key, { base: theirs, revision: entry.revision, local: merged });
    }
    [this.loaded, this.stale, this.unread] = [true, false, false];
  }

  private async save(key: string): Promise<void> {
    const page = this.page(key);
    if (!isUnsaved(page) || this.refusals.has(key)) return;
    // An unanswered save is repeated as it was: then the server has either that or `base`.
    const sent = page.sent ?? page.local;
    this.update(key, { ...page, sent });
    try {
      const { revision } = await this.env.save(key, sent, page.revision);
      this.update(key, { base: sent, revision, local: this.page(key).local });
      if (page.sent) await this.save(key);
    } catch (error) {
      const failure = error as Failure;
      if (isTemporary(failure)) throw error;
      if (failure.status === 412) await this.read();
      if (this.page(key).revision !== page.revision) return this.save(key);
      const { local } = this.page(key);
      this.update(key, { ...page, local, sent: undefined });
      if (!isSame(local, sent)) return this.save(key);
      this.refusals.set(key, failure.fields?.[0]?.detail ?? failure.message ?? '');
    }
  }

  private fail(failure: Failure): void {
    if (isTemporary(failure)) {
      this.flushIn(failure.retryAfterMs ?? backoffMs(this.failures, Math.random));
      this.failures += 1;
      return;
    }
    for (const key of Object.keys(this.pages)) this.refusals.set(key, failure.message ?? '');
  }

  private flushIn(ms: number): void {
    this.cancelPause?.();
    if (!this.stopped) this.cancelPause = this.env.later(ms, () => void this.flush());
  }

  private page(key: string): Page {
    return this.pages[key] ?? { base: BLANK, revision: 0, local: BLANK };
  }

  private update(key: string, page: Page): void {
    this.pages = { ...this.pages, [key]: page };
    this.store();
    this.env.changed();
  }

  private store(): void {
    const unsaved = Object.entries(this.pages).filter(([, page]) => isUnsaved(page));
    this.stored = this.drafts.write(Object.fromEntries(unsaved));
  }
}

function isUnsaved({ base, local, sent }: Page): boolean {
  return sent !== undefined || !isSame(base, local);
}

function isTemporary({ status = 0 }: Failure): boolean {
  return status === 0 || status === 429 || status >= 500;
}

function contentOf({ text, ticks, shared }: Entry): Content {
  return { text, ticks: [...ticks].sort((a, b) => a - b), shared };
}
