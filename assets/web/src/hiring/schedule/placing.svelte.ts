// Places the candidates of a plan in the picker, and finds their clashes.
import { locale } from '../../lib/locale.ts';
import { browserZone } from '../../lib/timeZone.ts';
import { type DraftRead, readDraft } from '../../positions/appointment.ts';
import { wholeNumber } from '../../positions/position.ts';
import { allZones, zoneNamed } from '../../positions/zone.ts';
import { weekendOf } from '../../shared/mail/workingDay.ts';
import { pickerText as s } from '#messages';
import { withExtra } from '../../visit/when.ts';
import { addDays } from '../availability/times.ts';
import { isArchived } from '../board/rules.ts';
import { BREAK_MINUTES, nextFree, SEARCH_DAYS } from './freeTimes.ts';
import type { Block } from './picker/blocks.ts';
import { MINUTE_MS, overlap, type Span, spanOf } from './picker/busy.ts';
import { BusyTimes } from './picker/busyTimes.svelte.ts';
import { type Clash, orUnchecked } from './picker/check.ts';
import { clashesOf, type Needs } from './picker/clashes.ts';
import { inZone, isPlausible, localTime } from './picker/week.ts';
import type { Plan, Slot } from './plan.svelte.ts';

interface Placed extends Span {
  slot: Slot;
  isLogged: boolean;
}

export class Placing {
  readonly plan: Plan;
  readonly busy: BusyTimes;
  isTyping = $state(false);
  private selected = $state.raw<Slot>();
  private readonly typedZone = $derived.by(() => zoneNamed(this.plan.zone, allZones()));

  // The picker keeps a valid zone and length while they are being typed.
  readonly zone = $derived.by(() => this.typedZone ?? browserZone());
  readonly minutes = $derived.by(() => wholeNumber(this.plan.minutes) || this.plan.round.minutes);

  readonly placed = $derived.by(() =>
    this.plan.slots.flatMap((slot): Placed[] => {
      const { moment, isLogged } = this.read(slot);
      if (!moment || !isPlausible(slot.date)) return [];
      return [{ slot, isLogged, ...spanOf(moment.at, this.minutesOf(slot)) }];
    }),
  );
  private readonly found = $derived.by(() => this.placed.map((one) => this.sentencesOf(one)));

  constructor(plan: Plan) {
    this.plan = plan;
    this.busy = new BusyTimes(() => ({
      people: [...plan.interviewers, ...plan.rows.map(({ person_id }) => person_id)],
      position_id: plan.position.id,
      place: plan.place.trim(),
    }));
  }

  get active(): Slot | undefined {
    return this.plan.slots.find((slot) => slot === this.selected) ?? this.plan.slots[0];
  }

  set active(slot: Slot | undefined) {
    this.selected = slot;
  }

  get clashes(): Clash[] {
    const isMany = this.plan.slots.length > 1;
    const all = this.placed.map(({ slot }, n) => ({
      about: isMany ? slot.row.display_name : '',
      sentences: this.found[n] ?? [],
    }));
    return all.filter(({ sentences }) => sentences.length > 0);
  }

  get blocks(): Block[] {
    return this.placed.map(({ slot, from, until }, n) => ({
      from,
      until,
      kind: this.found[n]?.length ? 'clash' : 'chosen',
      label: slot.row.display_name,
    }));
  }

  get canFill(): boolean {
    return this.placed.some((one) => !one.isLogged) && this.unplaced.length > 0;
  }

  // A candidate who has left the pipeline gets a time only by hand.
  private get unplaced(): Slot[] {
    return this.plan.slots.filter(
      ({ row, date, time }) => !date && !time && !isArchived(row.stage),
    );
  }

  read({ date, time }: Slot): DraftRead {
    const { minutes, place } = this.plan;
    const zone = this.typedZone ?? '';
    return readDraft({ date, time, zone, minutes, place }, [this.zone], Date.now());
  }

  // With any extra time, which the server adds.
  minutesOf(slot: Slot | undefined): number {
    return withExtra(this.minutes, (slot && this.busy.person(slot.row.person_id)?.more_time) ?? 0);
  }

  needsOf(slot: Slot | undefined): Needs {
    const candidate = slot && { id: slot.row.person_id, name: slot.row.display_name };
    return { panel: { people: this.plan.panel }, candidate, room: this.plan.place.trim() };
  }

  // Another zone shows the same moments.
  setZone(typed: string): void {
    const before = this.zone;
    this.plan.zone = typed;
    for (const slot of this.plan.slots) Object.assign(slot, inZone(slot, before, this.zone));
  }

  // Places the selected candidate, and selects the next one who has no time.
  pick(at: number): void {
    if (this.active) Object.assign(this.active, localTime(at, this.zone));
    this.selected = this.unplaced[0] ?? this.active;
  }

  // Gives the remaining candidates the next free times after the last one that is chosen.
  async fill(): Promise<void> {
    const end = (): number => Math.max(...this.placed.map(({ until }) => until));
    const { date } = localTime(end(), this.zone);
    await this.busy.load(Array.from({ length: SEARCH_DAYS }, (_, n) => addDays(date, n)));

    const hasHours = this.plan.interviewers.some((id) => this.busy.person(id)?.has_hours);
    const weekend = hasHours ? null : weekendOf(locale.tag);
    let earliest = end();
    for (const slot of this.unplaced) {
      const minutes = this.minutesOf(slot);
      const isFree = (from: number): boolean =>
        this.clashesAt({ from, until: from + minutes * MINUTE_MS }, slot)?.length === 0;
      const search = { zone: this.zone, minutes, weekend, isFree };
      const at = nextFree(earliest + BREAK_MINUTES * MINUTE_MS, search);
      if (at === undefined) continue;

      Object.assign(slot, localTime(at, this.zone));
      earliest = at + minutes * MINUTE_MS;
    }
    this.selected = this.unplaced[0] ?? this.active;
  }

  // Undefined while the week is not loaded.
  private clashesAt(span: Span, slot: Slot): string[] | undefined {
    const week = this.busy.week(localTime(span.from, this.zone).date);
    return week && clashesOf(span, this.needsOf(slot), week, this.zone);
  }

  // An interview that is only logged invites no one, so no busy time stands in its way.
  private sentencesOf(own: Placed): string[] {
    const status = isArchived(own.slot.row.stage) ? [s.clash.reinstates] : [];
    if (own.isLogged) return status;

    const others = this.placed.filter((other) => other !== own && overlap(other, own));
    const names = others.map(({ slot }) => slot.row.display_name);
    return orUnchecked(this.busy, own.slot.date, [
      ...status,
      ...(names.length > 0 ? [s.clash.overlaps({ names })] : []),
      ...(this.clashesAt(own, own.slot) ?? []),
    ]);
  }
}
