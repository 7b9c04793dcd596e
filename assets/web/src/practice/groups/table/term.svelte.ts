// A group's table of people by assignments. The URL holds the search and the chosen assignment.
import { MediaQuery } from 'svelte/reactivity';
import { allPages } from '../../../lib/api/pages.ts';
import type { Schemas } from '../../../lib/api/schemas.ts';
import { queryParam, setQueryParam } from '../../../router.svelte.ts';
import { Resource } from '../../../ui/resource.svelte.ts';
import { groupsApi, type TableColumn, type TableRow, type WorkStatus } from '../api.ts';
import { type Entry, ReviewQueue } from '../review/queue.svelte.ts';

export const phone = new MediaQuery('max-width: 44rem');

export class Term extends ReviewQueue {
  readonly byQuestion = false;
  search = $derived(queryParam('q') ?? '');
  readonly list: Resource<Schemas['GroupTable']>;
  private chosen = $derived(queryParam('assignment'));
  private readonly group: string;

  constructor(group: string) {
    super();
    this.group = group;
    this.list = new Resource(() => {
      const q = this.search;
      return allPages((cursor) => groupsApi.table(group, { q, cursor }), this.pages);
    });
  }

  get columns(): TableColumn[] {
    return this.list.value?.assignments ?? [];
  }

  get rows(): TableRow[] {
    return this.list.value?.items ?? [];
  }

  // A group in which few members are listed was filled by its link, and has only some invitations.
  get hasList(): boolean {
    const listed = this.rows.filter((row) => row.listed).length;
    return listed * 2 >= this.rows.length;
  }

  // The one to show where there is room for no more: as chosen, or else the most pressing.
  get column(): TableColumn | undefined {
    return (
      this.columns.find(({ id }) => id === this.chosen) ??
      this.columns.find(({ to_review }) => to_review > 0) ??
      this.columns.find(({ due_at }) => due_at && Date.parse(due_at) > Date.now()) ??
      this.columns.at(-1)
    );
  }

  get assignment(): string {
    return this.chosen ?? '';
  }

  statusOf(row: TableRow, assignment: string): WorkStatus | undefined {
    return row.cells[this.columns.findIndex(({ id }) => id === assignment)];
  }

  entryOf(row: TableRow, assignment: string): Entry {
    const status = this.statusOf(row, assignment);
    return {
      assignment,
      person: row.person_id ?? '',
      interview: status?.interview_id ?? null,
      isWaiting: !!status?.waiting,
    };
  }

  find(search: string): void {
    this.pages = 1;
    this.search = search;
    setQueryParam('q', search || null);
  }

  choose(assignment: string): void {
    this.chosen = assignment;
    setQueryParam('assignment', assignment);
  }

  override open(entry?: Entry): void {
    if (entry) this.choose(entry.assignment);
    super.open(entry);
  }

  protected get entries(): Entry[] {
    return this.rows.map((row) => this.entryOf(row, this.assignment));
  }

  // The open assignment is finished first, and the others follow by due date.
  protected async assignmentsToReview(): Promise<string[]> {
    const { assignments } = await groupsApi.table(this.group, { limit: 1 });
    const waiting = assignments.filter(({ to_review }) => to_review > 0).map(({ id }) => id);

    const rank = (id: string): number => (this.opened && id === this.assignment ? 0 : 1);
    return waiting.sort((a, b) => rank(a) - rank(b));
  }
}
