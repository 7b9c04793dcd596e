// Answer filters in the URL, and how answers are shown.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { answerText, formatFilters, parseFilters } from '../src/hiring/board/answerFilters.ts';
import { testSeed } from './seed.ts';

const FILTERS = [
  { question: 'Which "shifts"?', any_of: ['Late, long', '夜'] },
  { question: 'Years', min: 0, max: 2.5 },
];

test('filters survive the URL, and a damaged URL gives only valid filters', () => {
  const text = formatFilters(FILTERS) ?? '';
  assert.deepEqual(parseFilters(text), FILTERS);
  assert.deepEqual(parseFilters('[null,3,{"question":"A","min":"1","any_of":[2]}]'), []);
  let seed = testSeed(78);
  const below = (n: number): number => (seed = (seed * 48_271) % 2_147_483_647) % n;
  for (let n = 0; n < 2000; n += 1) {
    const at = below(text.length);
    const insert = ['', 'null', 'e999', '[', '"', '{}'][below(6)];
    const filters = parseFilters(text.slice(0, at) + insert + text.slice(at + below(12)));
    assert.ok(filters.every((one) => Object.keys(one).length > 1));
    assert.deepEqual(parseFilters(formatFilters(filters) ?? null), filters);
  }
});

test('a number is grouped, but a year, a long number and free text stay as typed', () => {
  const question = { text: 'How much?', required: true, kind: 'number' } as const;
  assert.equal(answerText('31000', question), (31_000).toLocaleString());
  for (const answer of ['2019', '12345678901234567890', 'About 30k', '']) {
    assert.equal(answerText(answer, question), answer);
  }
});
