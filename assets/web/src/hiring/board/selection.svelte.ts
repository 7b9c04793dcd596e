// The ticked rows of a list. The browser tab stores their ids, because a URL holds too few.
import { saying } from '../../api/client.ts';
import { type Slot, tabStore } from '../../lib/storage.ts';
import { toast } from '../../ui/toast.svelte.ts';
import { keyOf, loadRows, type People, peopleOf, type Row } from './rows.ts';

// A position has at most this many candidates.
export const SELECTION_MAX = 5000;

const keysOf = (rows: readonly Row[]): ReadonlySet<string> => new Set(rows.map(keyOf));

export class Selection {
  rows = $state.raw<Row[]>([]);
  busy = $state(false);
  private readonly keys = $derived(keysOf(this.rows));
  // Known before the rows are loaded.
  private people: People = {};
  private readonly slot: Slot<{ filter: string; people: People }>;
  private readonly filter: () => string;

  constructor(list: string, filter: () => object) {
    this.slot = tabStore.slot(`greenroom.selection.${list}`);
    this.filter = () => JSON.stringify(filter());
  }

  get isFull(): boolean {
    return this.rows.length >= SELECTION_MAX;
  }

  has(row: Row): boolean {
    return this.keys.has(keyOf(row));
  }

  set(rows: readonly Row[], wanted: boolean): void {
    const keys = keysOf(rows);
    const others = this.rows.filter((row) => !keys.has(keyOf(row)));
    this.replace(wanted ? [...others, ...rows] : others);
  }

  replace(rows: readonly Row[]): void {
    this.rows = rows.slice(0, SELECTION_MAX);
    this.people = peopleOf(this.rows);
    this.save();
  }

  // A failure is shown, and never thrown.
  async selectAll(matches: () => Promise<Row[]>): Promise<void> {
    const [people, filter] = [this.people, this.filter()];
    this.busy = true;
    try {
      const rows = await matches();
      if (people === this.people && filter === this.filter()) this.replace(rows);
    } catch (error) {
      toast.fail(saying(error));
    }
    this.busy = false;
  }

  // Call it when the filter has changed.
  save(): void {
    this.slot.write({ filter: this.filter(), people: this.people });
  }

  // Another view starts without ticks. Call `load` next.
  restore(linked?: People): void {
    const saved = this.slot.read();
    this.people = linked ?? (saved?.filter === this.filter() ? saved.people : {});
    this.rows = this.rows.filter((row) => this.people[row.position_id]?.includes(row.person_id));
    if (linked) this.save();
  }

  async load(): Promise<void> {
    const { people } = this;
    const rows = await loadRows(people);
    if (people === this.people) this.rows = rows;
  }
}
