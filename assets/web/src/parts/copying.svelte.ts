// Copies what a field shows. Where the browser withholds the clipboard, it is selected instead.
import { t } from '#messages';
import { announce } from './announce.svelte.ts';

export class Copying {
  field = $state<HTMLInputElement | HTMLTextAreaElement>();
  said = $state('');

  async copy(text: string): Promise<void> {
    try {
      await navigator.clipboard.writeText(text);
      this.said = t.copied;
    } catch {
      this.field?.focus();
      this.field?.select();
      this.said = t.copyByHand;
    }
    announce(this.said);
  }
}
