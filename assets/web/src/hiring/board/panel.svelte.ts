// Which candidate is open beside the list, and the way to their neighbours, across pages.
import { tick } from 'svelte';
import { announce } from '../../parts/announce.svelte.ts';
import { idsIn, param, pushParams, replaceParams } from './address.ts';
import { type CandidateList, PAGE_SIZE } from './list.svelte.ts';
import { Profile } from './profile.svelte.ts';
import type { Row } from './rows.ts';

type Direction = 1 | -1;

export class Panel {
  profile = $state.raw<Profile | null>(null);
  // It stays the same from one candidate to the next. Empty until one is chosen.
  tab = $state('');
  // Where the open candidate last was in the list. A rejection takes them out of it.
  private lastIndex = $state(0);
  private readonly position: string;
  private readonly list: CandidateList;

  constructor(position: string, list: CandidateList) {
    this.position = position;
    this.list = list;
  }

  get row(): Row | undefined {
    return this.list.rows.find((row) => row.person_id === this.profile?.id);
  }

  readAddress(): void {
    const closed = this.profile?.id;
    this.tab = param('tab');
    this.show(idsIn('candidate')[0]);
    if (closed && !this.profile) void this.focusRow(closed);
  }

  // Call it before the list is reloaded.
  rememberPlace(): void {
    if (this.row) this.lastIndex = this.list.rows.indexOf(this.row);
  }

  async open(person: string): Promise<void> {
    (this.profile ? replaceParams : pushParams)({ candidate: person });
    this.show(person);
    await tick();
    const link = document.getElementById(`row-${person}`);
    // In a narrow window the list is hidden.
    if (link?.offsetParent) link.scrollIntoView({ block: 'nearest' });
    else window.scrollTo(0, 0);
    const panel = document.getElementById('candidate-panel');
    if (panel?.contains(document.activeElement)) announce(this.row?.display_name ?? '');
    else panel?.focus({ preventScroll: true });
  }

  async close(): Promise<void> {
    const row = this.row ?? this.list.rows[this.lastIndex];
    pushParams({ candidate: '', tab: '' });
    this.tab = '';
    this.show(undefined);
    if (row) await this.focusRow(row.person_id);
  }

  has(direction: Direction): boolean {
    const index = this.list.offset + this.neighbour(direction);
    return index >= 0 && index < (this.list.page?.total ?? 0);
  }

  async move(direction: Direction): Promise<void> {
    if (!this.has(direction)) return;
    let row = this.list.rows[this.neighbour(direction)];
    if (!row && !this.list.loading) {
      await this.list.turnTo(this.list.offset + direction * PAGE_SIZE);
      if (!this.list.problem) row = this.list.rows.at(direction === 1 ? 0 : -1);
    }
    if (row) await this.open(row.person_id);
  }

  private neighbour(direction: Direction): number {
    if (this.row) return this.list.rows.indexOf(this.row) + direction;
    const gap = this.lastIndex > this.list.rows.length ? 0 : this.lastIndex;
    return direction === 1 ? gap : gap - 1;
  }

  private show(person: string | undefined): void {
    if (person === this.profile?.id) return;
    this.lastIndex = 0;
    this.profile = person ? new Profile(person, this.position) : null;
    void this.profile?.load();
  }

  private async focusRow(person: string): Promise<void> {
    await tick();
    document.getElementById(`row-${person}`)?.focus();
  }
}
