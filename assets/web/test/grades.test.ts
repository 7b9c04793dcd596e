import assert from 'node:assert/strict';
import { test } from 'node:test';
import { withCurrentGrade } from '../src/practice/groups/member/grades.ts';

type Comment = Parameters<typeof withCurrentGrade>[0];

const graded = (id: string, band: string, sent_at: string | null, answer_id = 'first'): Comment =>
  ({ id, band, sent_at, answer_id }) as Comment;

test('the grade that was sent last counts, and a draft replaces none', () => {
  const all = [
    graded('a', 'strong', '2027-01-04T10:05:00.000Z'),
    graded('b', 'developing', '2027-01-04T10:00:00.000Z'),
    graded('c', 'good', null),
    graded('d', 'good', '2027-01-04T11:00:00.000Z', 'second'),
  ];
  assert.deepEqual(
    all.map((comment) => withCurrentGrade(comment, all).band),
    ['strong', null, 'good', 'good'],
  );
});
