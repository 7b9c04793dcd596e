// The hand-in that is open beside a list, and the way to the next one. The URL holds the choice.
import { SvelteSet } from 'svelte/reactivity';
import { allPages, PAGES_MAX } from '../../../lib/api/pages.ts';
import { queryParam, setQueryParam } from '../../../router.svelte.ts';
import type { Resource } from '../../../ui/resource.svelte.ts';
import { groupsApi, type RosterRow } from '../api.ts';

// One member's work on one assignment.
export interface Entry {
  assignment: string;
  person: string;
  // Null if there is nothing to read.
  interview: string | null;
  isWaiting: boolean;
}

type Place = Pick<Entry, 'assignment' | 'person'>;

// Also the ID of the control that opens it.
export function entryId({ assignment, person }: Place): string {
  return `work-${assignment}-${person}`;
}

export function rosterEntry(assignment: string, { person_id, status }: RosterRow): Entry {
  return {
    assignment,
    person: person_id,
    interview: status.interview_id,
    isWaiting: status.waiting > 0,
  };
}

function stepInUrl(): number | null {
  const step = parseInt(queryParam('question') ?? '');
  return step >= 0 ? step : null;
}

export abstract class ReviewQueue {
  opened = $derived(queryParam('open'));
  // The question under review, counted from 0. Null stands for the first that waits.
  step = $derived(stepInUrl());
  // Whose hand-in is or was open.
  person = $state('');
  // Hand-ins that were sent with answers still waiting. They are skipped until the panel closes.
  readonly postponed = new SvelteSet<string>();
  protected pages = 1;

  abstract readonly list: Pick<Resource<{ next: string | null }>, 'value' | 'problem' | 'load'>;
  abstract readonly assignment: string;
  abstract readonly byQuestion: boolean;
  // The loaded rows of `assignment`, in the order shown.
  protected abstract readonly entries: Entry[];

  // Where to look for more work, in order.
  protected abstract assignmentsToReview(): Promise<string[]>;

  goTo(step: number | null): void {
    this.step = step;
    setQueryParam('question', step === null ? null : String(step));
  }

  // Opening the panel adds one step for Back. No entry closes it.
  open(entry?: Entry): void {
    if (entry && !this.opened) history.pushState(null, '', location.href);
    if (!this.opened) this.postponed.clear();

    this.person = entry?.person ?? this.person;
    this.opened = entry?.interview ?? null;
    setQueryParam('open', this.opened);
    if (!this.byQuestion) this.goTo(null);
  }

  async loadMore(): Promise<void> {
    this.pages += 1;
    await this.list.load();
  }

  // The nearest row with a hand-in, also on a page that is not loaded yet.
  async neighbour(direction: 1 | -1): Promise<Entry | undefined> {
    for (let count = 0; count < PAGES_MAX; count += 1) {
      const { entries } = this;
      const at = entries.findIndex(({ person }) => person === this.person);
      const rest = direction > 0 ? entries.slice(at + 1) : entries.slice(0, at).reverse();
      const found = rest.find(({ interview }) => interview);

      const isKnown = at >= 0 && (found || direction < 0);
      if (isKnown || !this.list.value?.next || this.list.problem) return found;
      await this.loadMore();
    }
    return undefined;
  }

  // The next row below the open one that waits for a review, or else the first anywhere.
  async nextToReview(): Promise<Entry | undefined> {
    const isNext = (entry: Entry): boolean =>
      entry.isWaiting && !(this.opened && this.postponed.has(entryId(entry)));

    const at = this.entries.findIndex(({ person }) => person === this.person);
    const below = this.entries.slice(at + 1).find(isNext);
    if (this.opened && below) return below;

    for (const id of await this.assignmentsToReview()) {
      const { items } = await allPages((cursor) =>
        groupsApi.roster(id, { view: 'to_review' }, cursor),
      );
      const found = items.map((row) => rosterEntry(id, row)).find(isNext);
      if (found) return found;
    }
    return undefined;
  }
}
