import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { test } from 'node:test';
import type { InterviewKit } from '../src/api/hiring.ts';
import type { Question } from '../src/api/types.ts';
import { byQuestion } from '../src/interview/debrief/notes.ts';
import type { Entry } from '../src/interview/notebook/api.ts';
import { asEvidence, topicsOf } from '../src/interview/notebook/topics.ts';
import { inInterviewerVoice } from '../src/shared/kits/voice.ts';

test('a key point in the first person is reworded, and any other is left alone', () => {
  const rows = {
    'I knew how many users my outage affected.': 'Knew how many users their outage affected',
    'I politely asked what I had missed.': 'Politely asked what they had missed',
    'I keep the open brackets on a stack.': 'Keeps the open brackets on a stack',
    'I have a plan that suits me.': 'Has a plan that suits them',
    'I sort the days and check each one.': 'They sort the days and check each one',
    'I juggle what I am given.': 'They juggle what they are given',
    'We agreed on our next step.': 'They agreed on their next step',
    'I said "I was wrong" to my team.': 'Said "I was wrong" to their team',
    'Explains I/O and a Type I error in the US': 'Explains I/O and a Type I error in the US',
    'Ich habe die Ursache gefunden': 'Ich habe die Ursache gefunden',
    'Je me suis adapté': 'Je me suis adapté',
  };
  for (const [point, worded] of Object.entries(rows)) {
    assert.equal(inInterviewerVoice(point), worded);
  }
});

test('no key point of a built-in kit reaches interviewers in the first person', () => {
  // The tests run in assets/web.
  const files = readdirSync('../kits').filter((name) => name.endsWith('.toml'));
  const points = files.flatMap((name) => {
    const lists = readFileSync(`../kits/${name}`, 'utf8').matchAll(/^looks_for = \[$(.*?)^\]/gms);
    return [...lists].flatMap(([, list = '']) => list.match(/(?<=^ +").*(?=",$)/gm) ?? []);
  });
  assert.ok(points.length > 500, `${points.length} key points`);
  for (const point of points) {
    const worded = inInterviewerVoice(point);
    assert.doesNotMatch(worded, /\b(I|[Mm]y|me|myself|[Ww]e|[Oo]ur|us)\b|\bthey (was|am)\b/, point);
    assert.match(worded, /^[A-Z].*[^.]$/, point);
    // Only a point about "we" needs a subject.
    if (point.startsWith('I ')) assert.doesNotMatch(worded, /^They /, point);
  }
});

const kit = {
  kit: {
    questions: [
      { id: 'outage', competency: 'reliability', looks_for: ['I rolled back.', 'I told users.'] },
      { id: 'review', competency: 'teamwork', looks_for: ['I listened.'] },
    ],
  },
  questions: { q1: 'outage', q2: 'review' },
} as unknown as InterviewKit;

function questions(asked: Record<string, number | null>): Question[] {
  return Object.entries(asked).map(
    ([question_id, asked_seq]) => ({ question_id, asked_seq, text: question_id }) as Question,
  );
}

function entry(author: string, question_id: string | null, text: string, ticks: number[]): Entry {
  return { by: author, author, question_id, text, ticks, shared: false, revision: 1, saved_at: '' };
}

test('a competency gets its asked questions, and their follow-ups that have notes', () => {
  const sorted = (asked: Record<string, number | null>, noted: string[]): string[] =>
    topicsOf(kit, questions(asked), noted).map(({ id, competency }) => `${id} ${competency}`);
  const asked = { q1: 5, q2: null, hello: 2, why: 7, how: 9 };
  assert.deepEqual(sorted(asked, []), ['q1 reliability']);
  const all = ['hello null', 'q1 reliability', 'how reliability', 'q2 teamwork'];
  assert.deepEqual(sorted(asked, ['how', 'hello', 'q2']), all);
  // In an interview that was held elsewhere, no question was asked in the room.
  assert.deepEqual(sorted({ q1: null, q2: null }, []), ['q1 reliability', 'q2 teamwork']);
});

test('notes and ticked points become evidence', () => {
  const topics = topicsOf(kit, questions({ q1: 1, q2: 2 }), []);
  const own = (id: string): Entry => entry('Ann', id, id === 'q1' ? 'Calm ' : '', [1, 9]);
  assert.equal(asEvidence(topics, own), 'Calm\nTold users');
});

test('the debrief lists who ticked each point, and leaves out questions without notes', () => {
  const entries = [
    entry('Ann', 'q1', 'Calm', [0]),
    entry('Ben', 'q1', ' ', [0]),
    entry('Ben', 'q2', '', []),
  ];
  const sent = [{ note_id: 'n', at: '', by: 'b', author: 'Ben', text: 'Late', question_id: null }];
  assert.deepEqual(byQuestion(kit, questions({ q1: 1, q2: 2 }), entries, sent), [
    {
      id: 'q1',
      text: 'q1',
      points: [
        { text: 'I rolled back.', heardBy: ['Ann', 'Ben'] },
        { text: 'I told users.', heardBy: [] },
      ],
      notes: [{ author: 'Ann', text: 'Calm' }],
    },
    { id: null, text: null, points: [], notes: [{ author: 'Ben', text: 'Late' }] },
  ]);
});
