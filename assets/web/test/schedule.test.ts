// Time zones by city, and the text of emails to candidates.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { allZones, zoneNamed } from '../src/positions/zone.ts';
import { CITIES } from '../src/lib/cities.ts';
import { checkFinished, checkPlaceholders, fill } from '../src/shared/mail/placeholders.ts';
import { nextWorkingDay } from '../src/shared/mail/workingDay.ts';
import { testSeed } from './seed.ts';

test('a city finds its zone under its current name, whichever name the browser lists', () => {
  const zones = allZones();
  const rows = [
    ['Kyiv', 'Europe/Kyiv'],
    ['Europe/Kiev', 'Europe/Kyiv'],
    ['calcutta', 'Asia/Kolkata'],
    ['São Paulo', 'America/Sao_Paulo'],
    ['Zürich', 'Europe/Zurich'],
    ['Buenos Aires', 'America/Argentina/Buenos_Aires'],
    ['St. John’s', 'America/St_Johns'],
    ['Port-au-Prince', 'America/Port-au-Prince'],
    ['lodz', 'Europe/Warsaw'],
  ] as const;
  for (const [text, zone] of rows) assert.equal(zoneNamed(text, zones), zone, text);
  for (const zone of zones) assert.equal(zoneNamed(zone, zones), zone);
  for (const { name, zone } of CITIES) {
    assert.ok(zones.includes(zone), zone);
    assert.equal(zoneNamed(name, zones), zone, name);
  }
});

test('a name goes into an email exactly as it is written', () => {
  const { text } = fill({ subject: '', text: 'Hello {name},\n' }, { name: "Ke$&ha O'Neil" });
  assert.ok(text.startsWith("Hello Ke$&ha O'Neil,\n"), text);
});

test('a misspelt placeholder is named with its correction, and ordinary brackets pass', () => {
  const check = (text: string) => checkPlaceholders(text, ['first_name', 'name']);
  for (const typed of [
    '{firstname}',
    '{First Name}',
    '{{first_name}}',
    '{first_name',
    '[first name]',
  ]) {
    assert.equal(check(`Hi ${typed}, bye`), `${typed} is not a placeholder. Use {first_name}.`);
  }
  assert.equal(check('{prénom}'), '{prénom} is not a placeholder. Use {first_name} or {name}.');
  assert.equal(check('{first_name}{name} [see below] {1, 2} :-}'), undefined);
});

test('an email cannot leave with a blank, although a template may have one', () => {
  const check = (text: string, subject = 'Offer') => checkFinished({ subject, text }, ['name']);
  for (const typed of ['[start date]', '[Gehalt in €]', '[début]', '[___]', '[…]']) {
    const error = `Fill in ${typed}, or remove the square brackets.`;
    assert.equal(check(`We agreed on ${typed}.`).text, error);
    assert.equal(check('Hello', `Offer from ${typed}`).subject, error);
    assert.equal(checkPlaceholders(typed, ['name']), undefined);
  }
  const finished = check('See [1] and [our terms](https://example.org).', '[Careers] Offer');
  assert.deepEqual(finished, { subject: undefined, text: undefined });
});

test('no random text that passes the check leaves a placeholder in the email', () => {
  const parts = ['{', '}', '{name}', 'name', 'x', ' ', '[', ']', '\n'];
  let seed = testSeed(78);
  const part = () => parts[(seed = (seed * 48_271) % 2_147_483_647) % parts.length];
  for (let n = 0; n < 5000; n += 1) {
    const text = Array.from({ length: 7 }, part).join('');
    if (checkPlaceholders(text, ['name'])) continue;
    assert.doesNotMatch(fill({ subject: '', text }, { name: 'Zoë' }).text, /\{\w+\}/, text);
  }
});

test('the next working day follows the weekend and the days off', () => {
  const thursday = new Date(2026, 11, 31, 23, 30);
  const off = (until: string) => [{ from: '2027-01-01', until }];
  const morning = (day: number): string => new Date(2027, 0, day, 9).toISOString();

  assert.equal(nextWorkingDay(thursday, [], [6, 7]), morning(1));
  assert.equal(nextWorkingDay(thursday, [], [5, 6]), morning(3));
  assert.equal(nextWorkingDay(thursday, off('2027-01-01'), [6, 7]), morning(4));
  assert.equal(nextWorkingDay(thursday, off('2027-03-01'), [6, 7]), undefined);
});
