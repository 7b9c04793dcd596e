// Placing a coach's comments between the sentences of an answer.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { passages } from '../src/practice/groups/member/passages.ts';

test('a comment follows its sentence, counted in code points', () => {
  const whole = { from: null, to: null };
  const comments = [whole, { from: 10, to: 12 }, { from: 2, to: 9 }];
  assert.deepEqual(passages('🙂 We met. It worked. Done.', comments), [
    { text: '🙂 We met.', comments: [{ from: 2, to: 9 }] },
    { text: 'It worked.', comments: [{ from: 0, to: 2 }] },
    { text: 'Done.', comments: [whole] },
  ]);
});

test('overlapping comments share a passage', () => {
  const comments = [
    { from: 0, to: 10 },
    { from: 3, to: 6 },
  ];
  assert.deepEqual(passages('We met. It worked.', comments), [
    { text: 'We met. It worked.', comments },
  ]);
});

test('dictation without punctuation is split between words', () => {
  const text = 'and then '.repeat(50).trim();
  const parts = passages(text, [{ from: 0, to: 3 }]).map((one) => one.text);
  assert.equal(parts.length, 2);
  assert.equal(parts.join(' '), text);
});
