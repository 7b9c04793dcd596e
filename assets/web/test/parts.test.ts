// What several pages share: consent, rules that erase, and the keyboard.
import './runes.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { together } from '../src/parts/consent.ts';
import { stricter } from '../src/parts/retention.ts';

const { meant } = await import('../src/commands.svelte.ts');
const { placeAfter } = await import('../src/parts/steps.ts');

test('one refusal is enough, and a missing answer leaves the consent open', () => {
  for (const [answers, expected] of [
    [[true, true], true],
    [[true, null], null],
    [[null, false], false],
    [[true, false], false],
    [[], null],
  ] as const) {
    assert.equal(together(answers), expected, JSON.stringify(answers));
  }
});

test('rules that are new or shorter are named before they erase', () => {
  const before = [
    { kind: 'practice', days: 365 },
    { kind: 'cv', days: 30 },
  ] as const;
  const after = [
    { kind: 'practice', days: 36 },
    { kind: 'live', days: 900 },
    { kind: 'cv', days: 60 },
  ] as const;
  assert.deepEqual(stricter([...before], [...after]), after.slice(0, 2));
  assert.deepEqual(stricter([...before], [...before]), []);
  assert.deepEqual(stricter([...before], []), []);
});

test('two keys in a row mean their own command, whatever the second one does alone', () => {
  const command = (id: string, ...keys: string[]) => ({ id, label: id, keys, run: () => undefined });
  const all = [command('print', 'p'), command('people', 'g', 'p'), { ...command('none'), keys: [] }];
  assert.equal(meant(all, null, 'p')?.id, 'print');
  assert.equal(meant(all, 'g', 'p')?.id, 'people');
  assert.equal(meant(all, 'x', 'p')?.id, 'print');
  assert.equal(meant(all, null, 'g'), undefined);
});

test('steps go from one line to the next and stay within the list', () => {
  for (const [at, by, expected] of [
    [-1, 1, 0],
    [-1, -1, 4],
    [2, 1, 3],
    [4, 1, 4],
    [0, -1, 0],
  ] as const) {
    assert.equal(placeAfter(at, by, 5), expected, `${at} ${by}`);
  }
});
