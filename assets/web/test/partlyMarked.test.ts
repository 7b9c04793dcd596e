// Which assignments get a file of their own for Canvas.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Schemas } from '../src/lib/api/schemas.ts';
import { partlyMarked } from '../src/practice/groups/group/partlyMarked.ts';

function hasOwnFile(...credits: Schemas['WorkCredit'][]): boolean {
  const table = { assignments: [{}], items: credits.map((credit) => ({ credits: [credit] })) };
  return partlyMarked(table as unknown as Schemas['GroupTable']).length > 0;
}

test('marks beside undecided work get their own file', () => {
  assert.ok(hasOwnFile('earned', 'to_review'));
  assert.ok(hasOwnFile('missing', 'extended'));
  assert.ok(hasOwnFile('excused', 'not_due'));
});

test('an assignment with all marks or none has no file of its own', () => {
  assert.ok(!hasOwnFile('earned', 'redo', 'missing'));
  assert.ok(!hasOwnFile('not_due', 'to_review'));
});
