// What the page knows of a room: fold, queue, drafts, waiting times.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { RoomEvent } from '../src/api/types.ts';
import { backoffMs, FLOOR_MS, MAX_MS } from '../src/room/backoff.ts';
import {
  current,
  empty,
  fold,
  inOrder,
  mainQuestions,
  open,
  unanswered,
} from '../src/room/fold.ts';
import { Drafts } from '../src/lib/storage.ts';
import { Outbox, OUTBOX_MAX } from '../src/room/outbox.ts';
import { talkShare } from '../src/shared/answers/figures.ts';
import { shelf } from './world.ts';

const AT = '2026-01-01T00:00:00.000Z';

function ask(seq: number, id: string): RoomEvent {
  return {
    seq,
    at: AT,
    by: null,
    kind: 'question.asked',
    data: { question_id: id, text: `${id}?`, auto: true },
  };
}
function answer(seq: number, id: string): RoomEvent {
  const data = { answer_id: `a-${id}`, question_id: id, text: 'words', analysis: null };
  return { seq, at: AT, by: 'me', kind: 'answer.analysed', data };
}

test('a replay does not end an interview that was reopened', () => {
  let view = { ...empty(), kind: 'live', state: 'scheduled', last_seq: 3 } as ReturnType<typeof empty>;
  const kinds = ['interview.started', 'interview.finished', 'interview.reset', 'interview.started'];
  const states = kinds.map((kind, n) => {
    view = fold(view, { seq: n + 1, at: AT, by: null, kind, data: {} } as RoomEvent) ?? view;
    return view.state;
  });
  assert.deepEqual(states, ['scheduled', 'scheduled', 'scheduled', 'live']);
  assert.equal(view.was_reset, false, 'it starts by itself, like a new one');
});

test('the open question is the earliest without an answer', () => {
  let view = empty();
  for (const event of [ask(1, 'q1'), ask(2, 'q2'), answer(3, 'q1')])
    view = fold(view, event) ?? view;
  assert.equal(open(view)?.question_id, 'q2');
  assert.deepEqual(
    unanswered(view).map((question) => question.question_id),
    ['q2'],
  );
  assert.equal(view.lines.length, 3);
});

test('a live interview shows what was asked last, unless an answer is being written', () => {
  let view = empty();
  for (const event of [ask(1, 'q1'), ask(2, 'q2')]) view = fold(view, event) ?? view;
  // The first one was answered aloud.
  assert.equal(current(view, null)?.question_id, 'q2');
  assert.equal(current(view, 'q1')?.question_id, 'q1');
  view = fold(view, answer(3, 'q1')) ?? view;
  assert.equal(current(view, 'q1')?.question_id, 'q2');
  view = fold(view, answer(4, 'q2')) ?? view;
  assert.equal(current(view, null), null);
});

test('a skipped question is closed and has no answer', () => {
  let view = empty();
  const skip: RoomEvent = {
    seq: 3,
    at: AT,
    by: 'me',
    kind: 'question.skipped',
    data: { question_id: 'q1' },
  };
  for (const event of [ask(1, 'q1'), ask(2, 'q2'), skip]) view = fold(view, event) ?? view;
  assert.equal(open(view)?.question_id, 'q2');
  assert.deepEqual(
    unanswered(view).map((question) => question.question_id),
    ['q1', 'q2'],
  );
  const store = shelf();
  new Outbox('i', store).put({ type: 'skip', id: 's', question_id: 'q2' });
  assert.equal(new Outbox('i', store).waiting().length, 1);
});

test('a follow-up comes before the question that is open, once', () => {
  let view = empty();
  for (const event of [ask(1, 'q1'), answer(2, 'q1'), ask(3, 'q2')])
    view = fold(view, event) ?? view;
  const because = { rule: 'probe.result', text: 'No result.', about: 'q1' };
  const probe: RoomEvent = {
    seq: 4,
    at: AT,
    by: 'me',
    kind: 'question.asked',
    data: { question_id: 'p1', text: 'And then?', auto: false, because },
  };
  view = fold(view, probe) ?? view;
  assert.equal(open(view)?.question_id, 'p1');
  view = fold(view, answer(5, 'p1')) ?? view;
  assert.equal(open(view)?.question_id, 'q2');
  assert.equal(mainQuestions(view).length, 2, 'a follow-up does not count toward progress');
});

// Said at `second` of the minute; its text came later.
function spoken(seq: number, question_id: string, text: string, second: string): RoomEvent {
  const at = AT.replace('00.000', `${second}.000`);
  const words: [string, number, number][] = [[text, 0, 0.4]];
  const data = { question_id, text, words, spoken: { listen: 'l1', from_ms: 0, to_ms: 400, at } };
  return { seq, at: AT.replace('00.000', '59.000'), by: 'me', kind: 'transcript.final', data };
}

test('what is spoken stands where it was said, with whoever said it, and can be put right', () => {
  const late = { ...ask(3, 'q2'), at: AT.replace('00.000', '30.000') };
  let view = empty();
  for (const event of [ask(1, 'q1'), spoken(2, 'q1', 'second', '20'), late])
    view = fold(view, event) ?? view;
  view = fold(view, spoken(4, 'q1', 'furst', '10')) ?? view;
  const correction = { seq: 5, at: AT, by: 'me', kind: 'transcript.corrected' } as const;
  view = fold(view, { ...correction, data: { of: 4, text: 'first' } }) ?? view;
  assert.deepEqual(
    inOrder(view.lines).map(({ text, by, corrected }) => [text, by, corrected]),
    [
      ['q1?', null, undefined],
      ['first', 'me', true],
      ['second', 'me', undefined],
      ['q2?', null, undefined],
    ],
  );
  assert.equal(view.lines.length, 4, 'a correction is no line of its own');
});

test('an open room follows the naming of speakers, and has no talk share until all are named', () => {
  const head = { at: AT, by: 'me' };
  let view = empty();
  for (const text of ['Why?', 'For the pay.']) {
    const data = { text, attribution: 'unknown' } as const;
    view = fold(view, { ...head, seq: view.seq + 1, kind: 'transcript.final', data }) ?? view;
  }
  const name = (seq: number, person_id: string): void => {
    const data = { seqs: [seq], person_id };
    view = fold(view, { ...head, seq: view.seq + 1, kind: 'transcript.attributed', data }) ?? view;
  };

  name(2, 'candidate');
  assert.equal(talkShare(view.lines, 'candidate'), null);
  name(1, 'me');
  assert.equal(talkShare(view.lines, 'candidate'), 0.75);
});

test('an event that came before changes nothing, a gap is told', () => {
  const view = fold(empty(), ask(1, 'q1')) ?? empty();
  assert.equal(fold(view, ask(1, 'q1')), view);
  assert.equal(fold(view, ask(3, 'q3')), null);
});

test('the queue survives a reload, keeps its order and its bound', () => {
  const store = shelf();
  const queue = new Outbox('i', store);
  for (let n = 0; n < OUTBOX_MAX; n += 1) assert.ok(queue.put({ type: 'start', id: `f${n}` }));
  assert.equal(queue.put({ type: 'start', id: 'too many' }), false);
  queue.settle('f0');
  const again = new Outbox('i', store);
  assert.equal(again.waiting()[0]?.id, 'f1');
  assert.equal(again.waiting().length, OUTBOX_MAX - 1);
  again.clear();
  assert.equal(store.size(), 0);
});

test('a question that waits for the connection is still there after a reload', () => {
  const store = shelf();
  const question = { type: 'ask', id: 'a', text: 'And then?' } as const;
  new Outbox('i', store).put(question);
  assert.deepEqual(new Outbox('i', store).waiting(), [question]);
});

test('a spoiled queue on disk is dropped, not obeyed', () => {
  for (const stored of [
    '{',
    '7',
    '[{"type":"answer","id":"x"},{"type":"ask","id":"y"}]',
    '[null, {"id": 3}]',
  ]) {
    const store = shelf();
    store.setItem('greenroom.outbox.i', stored);
    assert.deepEqual(new Outbox('i', store).waiting(), []);
  }
});

test('a draft is kept by question and says when it cannot be', () => {
  const store = shelf();
  const drafts = new Drafts('i', store);
  assert.ok(drafts.write('q1', 'half a sent'));
  assert.equal(drafts.read('q1'), 'half a sent');
  assert.equal(drafts.read('q2'), '');
  store.full = true;
  assert.equal(drafts.write('q1', 'more'), false);
});

test('waiting times grow to their bound and stay above their floor', () => {
  for (let attempt = 0; attempt < 40; attempt += 1) {
    assert.equal(
      backoffMs(attempt, () => 0),
      FLOOR_MS,
    );
    assert.ok(backoffMs(attempt, () => 0.999) <= MAX_MS);
  }
  assert.ok(backoffMs(0, () => 0.999) <= 500);
  assert.ok(backoffMs(4, () => 0.999) > 7000);
});
