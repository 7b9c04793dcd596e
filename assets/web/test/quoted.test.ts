// Quotation marks around a text.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { quoted } from '../src/lib/quoted.ts';

test('a quote inside a quote gets single marks', () => {
  assert.equal(quoted('Did you cover “Say sorry”?'), '“Did you cover ‘Say sorry’?”');
});
