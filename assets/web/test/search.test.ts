// The browser's searches pass the same cases as the server's.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { findAll, fold, matcher, spellings } from '../src/lib/search.ts';

const file = new URL('../../../../tests/golden/search.json', import.meta.url);
const cases = JSON.parse(readFileSync(file, 'utf8')) as Record<
  'folded' | 'same' | 'different',
  string[][]
>;

test('text is folded as on the server', () => {
  for (const [written = '', typed] of cases.folded) assert.equal(fold(written), typed);
});

test('each spelling of a name finds and marks the others', () => {
  for (const names of cases.same) {
    for (const query of names) {
      assert.deepEqual(names.filter(matcher(query)), names);
      for (const name of names) {
        const found = findAll(`ß – ${name}.`, [spellings(fold(query))]);
        assert.deepEqual(found, [{ from: 4, to: 4 + name.length }], `${query} in ${name}`);
      }
    }
  }
});

test('different names stay apart', () => {
  for (const names of cases.different) {
    for (const query of names) assert.deepEqual(names.filter(matcher(query)), [query]);
  }
});
