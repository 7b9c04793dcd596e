// The label of a mix of modes.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { mixLabel } from '../src/modes.ts';

test('a mix is named by its parts', () => {
  const plain = (name: string): string => name.replace('_', ' ');
  assert.equal(mixLabel('sap+system_design', plain), 'sap, system design');
});
