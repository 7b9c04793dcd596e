// An interviewer's notes and ticks as reactive state, with those that colleagues share.
import { rating } from '#messages';
import { freshId } from '../../api/id.ts';
import type { Id } from '../../api/types.ts';
import { Drafts } from '../../lib/storage.ts';
import { session } from '../../session.svelte.ts';
import { excerpt } from '../transcripts/excerpt.ts';
import { type Content, type Entry, notebookApi } from './api.ts';
import { NoteDrafts } from './drafts.ts';
import { BLANK, type Environment, GENERAL, NotebookSync, type SaveState } from './sync.ts';

// How soon a page without a socket, such as the scorecard, drops a note that stopped being shared.
const SHARED_POLL_MS = 10_000;

export class Notebook {
  private version = $state(0);
  private changes = 0;
  private readonly sync: NotebookSync;
  private readonly listening = new AbortController();

  constructor(interviewId: Id) {
    const me = session.me?.id ?? '';
    const env: Environment = {
      read: () => notebookApi.read(interviewId),
      save: notebookApi.saver(interviewId),
      later: (ms, run) => {
        const timer = setTimeout(run, ms);
        return () => clearTimeout(timer);
      },
      changed: () => (this.version = ++this.changes),
    };
    const drafts = new NoteDrafts(new Drafts(interviewId), me, freshId());
    this.sync = new NotebookSync(env, drafts, me);
    void this.refresh();

    const { signal } = this.listening;
    window.addEventListener('online', () => void this.refresh(), { signal });
    // The reader may have written in another tab.
    window.addEventListener('focus', () => void this.refresh(), { signal });
    window.addEventListener('blur', () => void this.flush(), { signal });

    const poll = setInterval(() => {
      const hasShared = this.sync.colleagues.some(({ shared }) => shared);
      if (hasShared && !document.hidden) void this.refresh();
    }, SHARED_POLL_MS);
    signal.addEventListener('abort', () => clearInterval(poll));
  }

  // The other interviewers' entries that the reader may see.
  get colleagues(): readonly Entry[] {
    return this.current.colleagues;
  }

  // Whether the notes on the server could not be loaded.
  get unread(): boolean {
    return this.current.unread;
  }

  // The questions on which the reader has an entry; null stands for the general notes.
  get questionIds(): (Id | null)[] {
    return Object.keys(this.current.pages).map((key) => (key === GENERAL ? null : key));
  }

  // False if a reload would lose unsaved notes.
  get stored(): boolean {
    return this.current.stored;
  }

  own(questionId: Id | null): Content {
    return this.current.pages[questionId ?? GENERAL]?.local ?? BLANK;
  }

  state(questionId: Id | null): SaveState | null {
    return this.current.state(questionId ?? GENERAL);
  }

  refusal(questionId: Id | null): string {
    return this.current.refusals.get(questionId ?? GENERAL) ?? '';
  }

  edit(questionId: Id | null, change: Partial<Content>): void {
    this.sync.edit(questionId ?? GENERAL, change);
  }

  tick(questionId: Id | null, point: number, heard: boolean): void {
    const others = this.own(questionId).ticks.filter((tick) => tick !== point);
    this.edit(questionId, { ticks: heard ? [...others, point].sort((a, b) => a - b) : others });
  }

  refresh(): Promise<boolean> {
    return this.sync.refresh();
  }

  // Saves everything now. Resolves to true once the server has it, and never rejects.
  flush(): Promise<boolean> {
    return this.sync.flush();
  }

  // Saves everything now, or rejects with the reason why it cannot.
  async save(): Promise<void> {
    if (await this.flush()) return;

    const refused = this.questionIds.find((id) => this.state(id) === 'refused');
    if (refused === undefined) throw new Error(rating.notSavedYet);
    const start = excerpt(this.own(refused).text);
    throw new Error(rating.noteRefused({ start, reason: this.refusal(refused) }));
  }

  // Call it when the page is left.
  close(): void {
    this.listening.abort();
    this.sync.stop();
  }

  private get current(): NotebookSync {
    void this.version;
    return this.sync;
  }
}
