// A list that loads one page at a time. `ShowMore` requests the next one.
import type { Page } from '../api/types.ts';
import { Resource } from './resource.svelte.ts';

export class PagedList<Item> extends Resource<Page<Item>> {
  private readonly read: (cursor?: string) => Promise<Page<Item>>;

  constructor(read: (cursor?: string) => Promise<Page<Item>>) {
    super(read);
    this.read = read;
  }

  async loadMore(): Promise<void> {
    const shown = this.value;
    if (!shown?.next) return;
    const page = await this.read(shown.next);
    // The list may have been reloaded with another filter meanwhile.
    if (this.value === shown) this.value = { ...page, items: [...shown.items, ...page.items] };
  }

  update(change: (items: Item[]) => Item[]): void {
    if (this.value) this.value = { ...this.value, items: change(this.value.items) };
  }
}
