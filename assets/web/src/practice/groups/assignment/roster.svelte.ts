// An assignment's roster and the hand-in that is open beside it. The URL holds both choices.
import { allPages, PAGES_MAX } from '../../../lib/api/pages.ts';
import type { Schemas } from '../../../lib/api/schemas.ts';
import { queryParam, setQueryParam } from '../../../router.svelte.ts';
import { Resource } from '../../../ui/resource.svelte.ts';
import { groupsApi, type RosterFilter, type RosterRow } from '../api.ts';

export const VIEWS = ['all', 'to_review', 'not_handed_in', 'handed_in'] as const;

export function handInOf(row: RosterRow): string | null {
  return row.answer?.interview_id ?? row.interview_id;
}

export class Roster {
  view = $derived(VIEWS.find((one) => one === queryParam('view')) ?? 'all');
  byQuestion = $derived(this.view === 'handed_in');
  // The question that is being reviewed, counted from 0.
  step = $derived(Math.max(0, parseInt(queryParam('question') ?? '') || 0));
  opened = $derived(queryParam('open'));
  // Whose hand-in is or was open.
  person = $state('');
  readonly list: Resource<Schemas['Roster']>;
  private readonly id: string;
  private readonly questions: number;
  private pages = 1;

  constructor(id: string, questions: number) {
    this.id = id;
    this.questions = questions;
    this.list = new Resource(() => {
      const { filter } = this;
      return allPages((cursor) => groupsApi.roster(id, filter, cursor), this.pages);
    });
  }

  get filter(): RosterFilter {
    const question = Math.min(this.step, this.questions - 1);
    return { view: this.view, ...(this.byQuestion && { question }) };
  }

  get rows(): RosterRow[] {
    return this.list.value?.items ?? [];
  }

  show(view: RosterFilter['view']): void {
    this.view = view;
    this.pages = 1;
    setQueryParam('view', view);
    this.goTo(this.opened ? (this.filter.question ?? this.step) : 0);
  }

  goTo(step: number): void {
    this.step = step;
    setQueryParam('question', step > 0 ? String(step) : null);
  }

  // Opening the panel adds one step for Back.
  open(interview: string | null): void {
    if (interview && !this.opened) history.pushState(null, '', location.href);
    this.opened = interview;
    setQueryParam('open', interview);
  }

  openRow(row: RosterRow | undefined): void {
    this.person = row?.person_id ?? this.person;
    this.open(row ? handInOf(row) : null);
    if (!this.byQuestion) this.goTo(0);
  }

  async loadMore(): Promise<void> {
    this.pages += 1;
    await this.list.load();
  }

  // The nearest row with a hand-in, also on a page that is not loaded yet.
  async neighbour(direction: 1 | -1): Promise<RosterRow | undefined> {
    for (let count = 0; count < PAGES_MAX; count += 1) {
      const at = this.rows.findIndex((row) => row.person_id === this.person);
      const rest = direction > 0 ? this.rows.slice(at + 1) : this.rows.slice(0, at).reverse();
      const found = rest.find(handInOf);
      const isKnown = at >= 0 && (found || direction < 0);
      if (isKnown || !this.list.value?.next || this.list.problem) return found;
      await this.loadMore();
    }
    return undefined;
  }

  // The next row that waits for a review, or else the first in the whole roster.
  async nextToReview(): Promise<RosterRow | undefined> {
    const at = this.rows.findIndex((row) => row.person_id === this.person);
    const below = this.rows.slice(at + 1).find((row) => row.state === 'handed_in');
    return below ?? (await groupsApi.roster(this.id, { view: 'to_review' })).items[0];
  }
}
