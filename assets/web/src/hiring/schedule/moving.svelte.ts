// The edits of an appointment, and the clashes that they would cause.
import type { Appointment } from '../../api/hiring.ts';
import { list } from '../../formats.ts';
import { http } from '../../lib/api/http.ts';
import type { Fact } from '../../lib/merge.ts';
import { browserZone } from '../../lib/timeZone.ts';
import { type Draft, draftOf, leadOf, readDraft } from '../../positions/appointment.ts';
import type { Colleague } from '../../positions/position.ts';
import { allZones, span } from '../../positions/zone.ts';
import type { Panel } from '../../shared/schedule/api.ts';
import { zoneName } from '../../shared/schedule/cityName.ts';
import { appointmentText as s, formText, pickerText } from '#messages';
import { Editor } from '../../ui/editor.svelte.ts';
import type { Block } from './picker/blocks.ts';
import { type Person, type Span, spanOf } from './picker/busy.ts';
import { BusyTimes } from './picker/busyTimes.svelte.ts';
import { type Clash, orUnchecked } from './picker/check.ts';
import { clashesOf, type Needs } from './picker/clashes.ts';
import { inZone, isPlausible } from './picker/week.ts';

// `start` is one value, so that a merge never joins one person's day with another's time.
interface Values extends Panel, Pick<Draft, 'minutes' | 'place'> {
  start: Pick<Draft, 'date' | 'time' | 'zone'>;
}

const ZONES = allZones();

// The time is shown on the user's own clock, also if the candidate booked it in another zone.
function valuesOf(stored: Appointment): Values {
  const { minutes, place, ...start } = draftOf({ ...stored, time_zone: browserZone() });
  const panel = stored.people.filter(({ part }) => part === 'interviewer');
  const interviewers = panel.map(({ person_id }) => person_id);
  return { start, minutes, place, interviewers, lead: stored.lead };
}

function describe(values: Values, stored: Appointment): Fact[] {
  const { moment, minutes, zone } = readDraft({ ...values, ...values.start }, ZONES, 0, stored);
  const when =
    moment &&
    zone &&
    pickerText.theirTime({ when: span(moment.at, minutes ?? 0, zone), zone: zoneName(zone) });
  const nameOf = (id: string): string =>
    stored.people.find(({ person_id }) => person_id === id)?.display_name ?? id;
  const panel = list(values.interviewers.map(nameOf).sort());
  return [
    { key: 'time', label: s.fields.time, text: when ?? '' },
    { key: 'place', label: s.fields.place, text: values.place },
    { key: 'panel', label: formText.people.interviewers, text: panel },
    { key: 'lead', label: s.fields.lead, text: nameOf(leadOf(values)) },
  ];
}

export class Moving {
  readonly editor: Editor<Appointment, Values>;
  readonly busy: BusyTimes;
  private readonly staff: () => readonly Colleague[];

  readonly read = $derived.by(() => {
    const { values, stored } = this.editor;
    return readDraft({ ...values, ...values.start }, ZONES, Date.now(), stored);
  });

  constructor(appointment: Appointment, staff: () => readonly Colleague[]) {
    const path = { id: appointment.interview_id };
    const read = (): Promise<Appointment> => http.get('/interviews/{id}/appointment', { path });
    this.staff = staff;
    this.editor = new Editor(appointment, { read, valuesOf, describe });
    this.busy = new BusyTimes(() => ({
      people: [...this.attending, ...this.members('candidate')].map(({ id }) => id),
      interview_id: path.id,
      place: this.editor.values.place.trim(),
    }));
  }

  // The picker keeps a valid zone and length while they are being typed.
  get zone(): string {
    return this.read.zone ?? browserZone();
  }

  get minutes(): number {
    return this.read.minutes ?? this.editor.stored.minutes;
  }

  get hasNewStart(): boolean {
    return this.span?.from !== Date.parse(this.editor.stored.starts_at);
  }

  get hasNewTime(): boolean {
    return this.hasNewStart || this.minutes !== this.editor.stored.minutes;
  }

  // Whether everyone is told.
  get isMoved(): boolean {
    const { values, base } = this.editor;
    return this.hasNewTime || values.place.trim() !== base.place;
  }

  // The panel's members, and the colleagues who could join it.
  get colleagues(): Colleague[] {
    const { people } = this.editor.stored;
    const panel = people.filter(({ part }) => part === 'interviewer');
    return [
      ...panel.map(({ person_id: id, display_name: name, disabled }) => ({
        id,
        display_name: disabled ? s.fields.disabled({ name }) : name,
        role: null,
      })),
      ...this.staff().filter(({ id }) => people.every(({ person_id }) => person_id !== id)),
    ];
  }

  get needs(): Needs {
    const [candidate] = this.members('candidate');
    return { panel: { people: this.attending }, candidate, room: this.editor.values.place.trim() };
  }

  get span(): Span | undefined {
    const { moment } = this.read;
    const isKnown = moment && isPlausible(this.editor.values.start.date);
    return isKnown ? spanOf(moment.at, this.minutes) : undefined;
  }

  // At an unchanged time, only a new interviewer or room can cause one.
  get clashes(): Clash[] {
    const { editor, span: wanted, needs } = this;
    const { date } = editor.values.start;
    if (!wanted || !editor.isDirty) return [];

    const week = this.busy.week(date);
    const at = (needed: Needs): string[] =>
      week ? clashesOf(wanted, needed, week, this.zone) : [];
    const added = this.attending.filter(({ id }) =>
      editor.stored.people.every(({ person_id }) => person_id !== id),
    );
    const room = editor.isChanged('place') ? editor.values.place.trim() : '';
    const known = at({ panel: { people: [] } });
    const found = this.hasNewTime
      ? at(needs)
      : at({ panel: { people: added }, room }).filter((one) => !known.includes(one));

    const sentences = orUnchecked(this.busy, date, found);
    return sentences.length > 0 ? [{ about: '', sentences }] : [];
  }

  // Another zone shows the same moment.
  setZone(typed: string): void {
    const { start } = this.editor.values;
    const before = this.zone;
    start.zone = typed;
    Object.assign(start, inZone(start, before, this.zone));
  }

  blocks(name: string): Block[] {
    const { starts_at, minutes } = this.editor.stored;
    const before: Block = {
      ...spanOf(starts_at, minutes),
      kind: 'before',
      label: pickerText.before,
    };
    const kind = this.clashes.length > 0 ? 'clash' : 'chosen';
    const chosen: Block[] = this.span ? [{ ...this.span, kind, label: name }] : [];
    return this.hasNewStart ? [before, ...chosen] : chosen;
  }

  // The appointment keeps its zone unless the user chooses one.
  get timeZone(): string {
    const { editor } = this;
    return editor.values.start.zone === browserZone() ? editor.stored.time_zone : this.zone;
  }

  private get attending(): Person[] {
    const { interviewers } = this.editor.values;
    const panel = this.colleagues.filter(({ id }) => interviewers.includes(id));
    const named = panel.map(({ id, display_name }) => ({ id, name: display_name }));
    return [...named, ...this.members('observer')];
  }

  private members(wanted: 'candidate' | 'observer'): Person[] {
    const members = this.editor.stored.people.filter(({ part }) => part === wanted);
    return members.map(({ person_id, display_name }) => ({ id: person_id, name: display_name }));
  }
}
