// Clock time in a time zone to a moment and back, by the browser's own table of zones.
import { dateFormat } from '../formats.ts';
import { CITIES, RENAMED_ZONES } from '../lib/cities.ts';

const DAY_MS = 86_400_000;
const MINUTE_MS = 60_000;

export interface Moment {
  // UTC, as the server takes it.
  at: string;
  // Where clocks go forward, an hour is skipped: the moment then lies as far behind the change as
  // the time that was typed. Where they go back, one comes twice: the moment is the first of them.
  clock: 'plain' | 'skipped' | 'repeated';
}

// `date` such as 2026-11-24, `time` such as 15:30, `zone` an IANA name that `zoneNamed` has found.
// Null where date or time is none.
export function momentOf(date: string, time: string, zone: string): Moment | null {
  if (!/^\d{4}-\d\d-\d\d$/.test(date) || !/^\d\d:\d\d$/.test(time)) return null;
  const wall = Date.parse(`${date}T${time}:00Z`);
  // Some browsers take 30 February for 2 March.
  if (Number.isNaN(wall) || !new Date(wall).toISOString().startsWith(date)) return null;
  // No zone changes its clock twice within two days, so these are the only offsets there can be.
  const before = wall - offset(wall - DAY_MS, zone);
  const after = wall - offset(wall + DAY_MS, zone);
  const fits = [before, after].filter((at) => shown(at, zone) === wall);
  const [first] = fits;
  if (first === undefined) return { at: iso(before), clock: 'skipped' };
  if (fits.length === 2 && before !== after) {
    return { at: iso(Math.min(before, after)), clock: 'repeated' };
  }
  return { at: iso(first), clock: 'plain' };
}

// What date and clock show at that moment in that zone.
export function wallOf(at: string, zone: string): { date: string; time: string } {
  const wall = iso(shown(Date.parse(at), zone));
  return { date: wall.slice(0, 10), time: wall.slice(11, 16) };
}

export function sameClock(at: string, one: string, other: string): boolean {
  return shown(Date.parse(at), one) === shown(Date.parse(at), other);
}

// The zone that somebody means: its whole name, in any spelling, or its city alone.
export function zoneNamed(text: string, zones: readonly string[]): string | null {
  const wanted = searchKey(text);
  if (wanted === '') return null;
  const names = [...new Set([...zones, ...Object.entries(RENAMED_ZONES).flat()])];
  const whole = names.find((zone) => searchKey(zone) === wanted);
  if (whole) return currentName(whole);
  const cities = names.filter((zone) => searchKey(zone).endsWith(`/${wanted}`));
  const [first, second] = new Set(cities.map(currentName));
  if (first) return second ? null : first;
  const large = CITIES.find(({ name }) => searchKey(name) === wanted);
  if (large) return large.zone;
  // Other names of the same zone are not in the list, and still good.
  const other = wanted.includes('/') ? resolved(text.trim().replace(/\s+/g, '_')) : null;
  return other && currentName(other);
}

export function allZones(): string[] {
  return [...new Set([...Intl.supportedValuesOf('timeZone').map(currentName), 'UTC'])].sort();
}

export function currentName(zone: string): string {
  return RENAMED_ZONES[zone] ?? zone;
}

// A name without case, accents and punctuation, so that “São Paulo” finds `Sao_Paulo`.
function searchKey(name: string): string {
  const letters = name.toLowerCase().normalize('NFD').replaceAll('ł', 'l');
  return letters.replace(/[\p{M}\s_.,'’-]/gu, '');
}

// `America/New_York` for people.
export function city(zone: string): string {
  return (currentName(zone).split('/').at(-1) ?? zone).replaceAll('_', ' ');
}

// From when to when, with the day of the week: whoever plans thinks in these.
export function span(at: string, minutes: number, zone: string): string {
  const format = dateFormat({
    dateStyle: 'full',
    timeStyle: 'short',
    timeZone: zone,
  });
  const from = Date.parse(at);
  return format.formatRange(from, from + minutes * MINUTE_MS);
}

function iso(at: number): string {
  return new Date(at).toISOString();
}

function offset(at: number, zone: string): number {
  return shown(at, zone) - at;
}

// What the clock shows, written as if it were UTC, so that it can be reckoned with.
function shown(at: number, zone: string): number {
  const parts = clockOf(zone).formatToParts(at);
  const of = (type: Intl.DateTimeFormatPartTypes): number =>
    Number(parts.find((part) => part.type === type)?.value);
  return Date.UTC(
    of('year'),
    of('month') - 1,
    of('day'),
    of('hour'),
    of('minute'),
    of('second'),
  );
}

const clocks = new Map<string, Intl.DateTimeFormat>();

// One is kept for each zone: making it costs far more than asking it, and forms ask at every key.
function clockOf(zone: string): Intl.DateTimeFormat {
  const kept = clocks.get(zone);
  if (kept) return kept;
  const made = new Intl.DateTimeFormat('en-US', {
    timeZone: zone,
    calendar: 'gregory',
    numberingSystem: 'latn',
    hourCycle: 'h23',
    year: 'numeric',
    month: 'numeric',
    day: 'numeric',
    hour: 'numeric',
    minute: 'numeric',
    second: 'numeric',
  });
  clocks.set(zone, made);
  return made;
}

function resolved(zone: string): string | null {
  try {
    return new Intl.DateTimeFormat('en-US', { timeZone: zone }).resolvedOptions().timeZone;
  } catch {
    return null;
  }
}
