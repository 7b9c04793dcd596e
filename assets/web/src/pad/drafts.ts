// Keeps unsaved edits across a reload. The storage is the tab's own, so no other tab sends them.
import type { Draft } from './sync.ts';

export class PadDrafts {
  private readonly key: string;

  constructor(interviewId: string, personId: string) {
    this.key = `greenroom.pad.${interviewId}.${personId}`;
  }

  read(): Draft | null {
    try {
      const draft = JSON.parse(sessionStorage.getItem(this.key) ?? 'null') as Draft | null;
      return typeof draft?.pad.text === 'string' && Array.isArray(draft.unsent) ? draft : null;
    } catch {
      return null;
    }
  }

  write(draft: Draft | null): void {
    try {
      if (draft) sessionStorage.setItem(this.key, JSON.stringify(draft));
      else sessionStorage.removeItem(this.key);
    } catch {
      // The page still warns before it is closed with unsaved code.
    }
  }
}
