// The time picker's blocks, clashes and next free times.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { nextFree } from '../src/hiring/schedule/freeTimes.ts';
import { busyBlocks } from '../src/hiring/schedule/picker/blocks.ts';
import type { BusyWeek, PersonTimes, Reason } from '../src/hiring/schedule/picker/busy.ts';
import { clashesOf } from '../src/hiring/schedule/picker/clashes.ts';
import { daySpan, instantOf, inZone, isoOf, onClock } from '../src/hiring/schedule/picker/week.ts';
import { setLocale } from '../src/lib/locale.ts';

setLocale('en', ['en-GB']);

const LONDON = 'Europe/London';
const DATE = '2035-01-16';
const at = (time: string): number => Date.parse(`${DATE}T${time}:00Z`);
const span = (from: string, until: string) => ({ from: at(from), until: at(until) });
const hugh = { id: 'hugh', name: 'Hugh Okafor' };
const tom = { id: 'tom', name: 'Tom Whitaker' };
const dana = { id: 'dana', name: 'Dana Okoro' };

function times(
  id: string,
  zone: string,
  ...busy: [string, string, Reason][]
): [string, PersonTimes] {
  const periods = busy.map(([from, until, reason]) => ({ ...span(from, until), reason }));
  const facts = { has_hours: id !== 'dana', more_time: 0, calendar: 'complete' } as const;
  return [id, { ...facts, person_id: id, time_zone: zone, busy: periods }];
}

const week: BusyWeek = {
  people: new Map([
    times('hugh', LONDON, ['00:00', '09:00', 'outside_hours'], ['10:00', '12:00', 'calendar']),
    times('tom', LONDON, ['00:00', '09:00', 'outside_hours'], ['11:00', '12:00', 'calendar']),
    times('dana', 'America/Los_Angeles', ['16:00', '17:00', 'interview']),
  ]),
  room: [span('18:00', '19:00')],
  daysOff: [],
};

test('a block names who is busy, and a pool is busy only if all of it is', () => {
  const labels = (isPool: boolean): string[] =>
    busyBlocks(DATE, { panel: { people: [hugh, tom], isPool } }, week, LONDON).map(
      ({ from, kind, label }) => `${isoOf(from).slice(11, 16)} ${label || kind}`,
    );

  assert.deepEqual(labels(false), [
    '00:00 closed',
    '10:00 Hugh is busy',
    '11:00 Hugh and Tom are busy',
  ]);
  assert.deepEqual(labels(true), ['00:00 closed', '11:00 Hugh and Tom are busy']);
});

test('clashes include the room, and the candidate’s other interviews and night', () => {
  const needs = { panel: { people: [hugh] }, candidate: dana, room: 'Room 2' };
  const clashes = (from: string, until: string): string =>
    clashesOf(span(from, until), needs, week, LONDON).join(' ');

  assert.equal(clashes('15:00', '16:00'), '');
  assert.equal(clashes('15:30', '16:30'), 'Dana Okoro has another interview.');
  assert.equal(clashes('17:30', '18:30'), 'Another interview is in Room 2.');
  assert.match(clashes('11:30', '12:30'), /^Hugh Okafor is busy\. It is 0?3:30 .*Los Angeles time/);
});

test('a day on which the clocks go forward has 23 hours, and no 01:30', () => {
  const day = daySpan('2035-03-25', LONDON);
  const afternoon = { from: Date.parse('2035-03-25T12:00:00Z'), until: day.until };

  assert.equal(day.until - day.from, 23 * 3_600_000);
  assert.equal(instantOf('2035-03-25', 90, LONDON), null);
  assert.deepEqual(onClock(afternoon, '2035-03-25', LONDON), { from: 13 * 60, until: 24 * 60 });
});

test('without hours, the next free time skips the evening and the weekend', () => {
  const search = { zone: LONDON, minutes: 45, weekend: [6, 7], isFree: () => true };
  const next = (from: string): string => isoOf(nextFree(Date.parse(from), search) ?? 0);

  assert.equal(next('2035-06-15T16:15:00Z'), '2035-06-15T16:15:00.000Z');
  assert.equal(next('2035-06-15T16:30:00Z'), '2035-06-18T08:00:00.000Z');
  assert.equal(nextFree(at('09:00'), { ...search, isFree: () => false }), undefined);
});

test('another time zone shows the same moment, and leaves a partly typed time alone', () => {
  const chosen = { date: DATE, time: '02:00' };
  assert.deepEqual(inZone(chosen, LONDON, 'America/Los_Angeles'), {
    date: '2035-01-15',
    time: '18:00',
  });
  assert.deepEqual(inZone({ date: DATE, time: '' }, LONDON, 'UTC'), { date: DATE, time: '' });
});
