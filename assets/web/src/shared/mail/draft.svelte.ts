// A message whose changes stay on this device until it is sent.
import { ownDrafts } from '../../lib/draft.svelte.ts';
import type { Slot } from '../../lib/storage.ts';
import type { EmailText } from '../api/mail.ts';
import { isSame } from './placeholders.ts';

export class MessageDraft {
  message: EmailText;
  private readonly template: EmailText;
  private readonly slot: Slot<EmailText>;

  constructor(area: string, name: string, template: EmailText) {
    this.template = template;
    this.slot = ownDrafts(area).slot(name);
    this.message = $state.raw(this.slot.read() ?? template);
  }

  get isEdited(): boolean {
    return !isSame(this.message, this.template);
  }

  edit(change: Partial<EmailText>): void {
    this.message = { ...this.message, ...change };
    this.slot.write(this.isEdited ? this.message : null);
  }

  discard(): void {
    this.edit(this.template);
  }

  // Removes the stored copy, and keeps the text on screen.
  forget(): void {
    this.slot.write(null);
  }
}
