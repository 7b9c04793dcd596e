// An assignment's roster, in the view that the URL names.
import { allPages } from '../../../lib/api/pages.ts';
import type { Schemas } from '../../../lib/api/schemas.ts';
import { queryParam, setQueryParam } from '../../../router.svelte.ts';
import { Resource } from '../../../ui/resource.svelte.ts';
import { groupsApi, type RosterFilter, type RosterRow } from '../api.ts';
import { type Entry, ReviewQueue, rosterEntry } from '../review/queue.svelte.ts';

export const VIEWS = ['all', 'to_review', 'not_handed_in', 'handed_in'] as const;

export class Roster extends ReviewQueue {
  view = $derived(VIEWS.find((one) => one === queryParam('view')) ?? 'all');
  byQuestion = $derived(this.view === 'handed_in');
  readonly list: Resource<Schemas['Roster']>;
  readonly assignment: string;
  private readonly questions: () => number;

  constructor(assignment: string, questions: () => number) {
    super();
    this.assignment = assignment;
    this.questions = questions;
    this.list = new Resource(() => {
      const { filter } = this;
      return allPages((cursor) => groupsApi.roster(assignment, filter, cursor), this.pages);
    });
  }

  get filter(): RosterFilter {
    const question = Math.min(this.step ?? 0, this.questions() - 1);
    return { view: this.view, ...(this.byQuestion && { question }) };
  }

  get rows(): RosterRow[] {
    return this.list.value?.items ?? [];
  }

  show(view: RosterFilter['view']): void {
    this.view = view;
    this.pages = 1;
    setQueryParam('view', view);
    this.goTo(this.opened ? (this.filter.question ?? this.step) : null);
  }

  protected get entries(): Entry[] {
    return this.rows.map((row) => rosterEntry(this.assignment, row));
  }

  protected assignmentsToReview(): Promise<string[]> {
    return Promise.resolve([this.assignment]);
  }
}
