import assert from 'node:assert/strict';
import { test } from 'node:test';
import { inOneRow } from '../src/practice/jobs/week.ts';

const days = (count: number): number[] => Array.from({ length: count }, (_, day) => day);

test('a row has today, and with a date the eve and the day of the interview', () => {
  assert.deepEqual(inOneRow(days(2), 0, true), [0, 1]);
  assert.deepEqual(inOneRow(days(7), 6, true), days(7));
  assert.deepEqual(inOneRow(days(9), 2, true), [2, 3, 4, 5, 6, 7, 8]);
  assert.deepEqual(inOneRow(days(43), 0, true), [0, 1, 2, 3, null, 41, 42]);
  assert.deepEqual(inOneRow(days(43), 20, true), [18, 19, 20, 21, null, 41, 42]);
  assert.deepEqual(inOneRow(days(43), 41, true), [36, 37, 38, 39, 40, 41, 42]);
  assert.deepEqual(inOneRow(days(17), 10, false), [8, 9, 10, 11, 12, 13, 14]);
});
