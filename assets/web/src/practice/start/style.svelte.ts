// The style that the person last chose on this device.
import type { PracticeStyle } from '../api/start.ts';
import { startText as s } from '#messages';
import { Draft } from '../../lib/draft.svelte.ts';

export const STYLES = (['coached', 'mock'] as const).map((value) => ({
  value,
  label: s.styles[value],
}));

export class StyleChoice {
  private readonly stored = new Draft('style');

  get value(): PracticeStyle {
    return this.stored.text === 'mock' ? 'mock' : 'coached';
  }

  set value(next: PracticeStyle) {
    this.stored.text = next;
  }

  get about(): string {
    return `${s.styleAbout[this.value]} ${s.english}`;
  }
}
