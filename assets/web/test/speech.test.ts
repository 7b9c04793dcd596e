// Speaking: the sound arrives as it was, none of it is lost with a connection, and an answer has the words
// and the times that were heard.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { TimedWord } from '../src/api/types.ts';
import { Connection } from '../src/room/connection.ts';
import type { Line } from '../src/room/fold.ts';
import { Outbox } from '../src/room/outbox.ts';
import { guessed, settled } from '../src/speech/guesses.ts';
import { Kept, KEPT_MAX, type Pcm, RATE } from '../src/speech/kept.ts';
import { joined, likeness, measured, oneClock, type Said, saidFor } from '../src/speech/measure.ts';
import { levelOf, Resampler, toPcm } from '../src/speech/resample.ts';
import { Voice } from '../src/speech/voice.ts';
import { AT, FakeWorld, settle, shelf, welcome } from './world.ts';
import { errorText } from '#messages';

function tone(rate: number, hertz: number, seconds = 0.5): Float32Array {
  const step = (2 * Math.PI * hertz) / rate;
  return Float32Array.from({ length: rate * seconds }, (_, n) => Math.sin(step * n));
}

test('a tone of speech survives another rate, at its own time', () => {
  for (const rate of [8_000, 16_000, 44_100, 48_000, 96_000]) {
    const [found, wanted] = [new Resampler(rate).push(tone(rate, 1000)), tone(RATE, 1000)];
    assert.ok(wanted.length - found.length < 100, `${rate}: ${found.length} samples`);
    // The first ones stand next to the silence before.
    for (let n = 100; n < found.length; n += 1)
      assert.ok(Math.abs((found[n] ?? 9) - (wanted[n] ?? 9)) < 0.01, `${rate}: sample ${n}`);
  }
});

test('a tone too high for the new rate is gone, and does not come back as another one', () => {
  for (const rate of [44_100, 48_000])
    for (const hertz of [8_500, 10_000, 15_000]) {
      const found = new Resampler(rate).push(tone(rate, hertz)).slice(100);
      const loudest = found.reduce((most, sample) => Math.max(most, Math.abs(sample)), 0);
      assert.ok(loudest < 0.001, `${hertz} Hz of ${rate}: ${loudest}`);
    }
});

test('a stream in pieces is the same stream', () => {
  const whole = tone(44_100, 440);
  const resampler = new Resampler(44_100);
  const pieces: number[] = [];
  for (let at = 0; at < whole.length; at += 1_111)
    pieces.push(...resampler.push(whole.subarray(at, at + 1_111)));
  assert.deepEqual(pieces, [...new Resampler(44_100).push(whole)]);
});

test('samples and levels stay within their bounds', () => {
  assert.deepEqual([...toPcm(Float32Array.of(-3, -1, 0, 0.5, 1, 3))], [
    -32_767, -32_767, 0, 16_384, 32_767, 32_767,
  ]);
  const quiet = tone(RATE, 300).map((sample) => sample / 100);
  const levels = [new Float32Array(100), quiet, tone(RATE, 300), new Float32Array(0)].map(levelOf);
  assert.equal(levels[0], 0);
  assert.ok((levels[1] ?? 0) > 0.1 && (levels[1] ?? 1) < 0.5);
  assert.deepEqual(levels.slice(2), [1, 0]);
});

// Samples that tell where they were.
function ramp(from: number, count: number): Pcm {
  return Int16Array.from({ length: count }, (_, n) => (from + n) % 30_000);
}

test('what is kept is given by its place, also when earlier sound is gone', () => {
  const kept = new Kept();
  for (let at = 0; at < 5_000; at += 1_000) kept.push(ramp(at, 1_000));
  assert.deepEqual(kept.after(900, 1_200), ramp(900, 1_200));
  kept.drop(2_500);
  assert.deepEqual([kept.begin, kept.end, kept.length], [2_500, 5_000, 2_500]);
  assert.equal(kept.after(2_400, 10), null);
  assert.deepEqual(kept.after(2_500, 9_999), ramp(2_500, 2_500));
  kept.drop(2_000);
  assert.equal(kept.begin, 2_500);
  kept.drop(9_000);
  assert.deepEqual([kept.begin, kept.after(5_000, 1)], [5_000, null]);
});

async function speaking() {
  const world = new FakeWorld();
  const seen = { heard: [] as string[], partial: '', refused: [] as string[], ended: 0 };
  const nothing = (): void => undefined;
  const connection = new Connection(world, new Outbox('i', shelf()), {
    link: nothing,
    view: nothing,
    meters: nothing,
    hint: nothing,
    refused: nothing,
    resumed: nothing,
  });
  const voice = new Voice(connection, {
    heard: ({ text }) => seen.heard.push(text),
    partial: (text) => (seen.partial = text),
    hearing: nothing,
    refused: (detail) => seen.refused.push(detail),
    line: nothing,
    ended: () => (seen.ended += 1),
    later: (ms, act) => void world.later(ms, act),
  });
  const open = (): void => {
    world.last.onopen?.();
    world.last.hear(welcome(0));
  };
  connection.start();
  await settle();
  open();
  // The sound that the present connection got, as one piece.
  const sound = (): number[] => world.last.sound.flatMap((pcm) => [...pcm]);
  return { world, seen, connection, voice, open, sound };
}

const words: TimedWord[] = [['Hello.', 0.02, 0.1]];

test('sound goes out once the server listens, and after a lost connection from where it knows', async () => {
  const { world, seen, voice, open, sound } = await speaking();
  const talk = voice.begin('q1');
  const { id } = talk;
  assert.ok(voice.add(talk, ramp(0, 4_000)));
  const listen = { type: 'listen', id, sample_rate: RATE, question_id: 'q1' };
  assert.deepEqual(world.last.sent.at(-1), listen);
  await world.pass(500);
  assert.equal(world.last.sound.length, 0, 'the server has not said yes yet');
  world.last.hear({ type: 'ack', id, seq: null });
  await world.pass(500);
  assert.deepEqual(sound(), [...ramp(0, 4_000)]);
  const first = { type: 'heard', id, text: 'Hello.', from_s: 0, to_s: 0.16, final: true, words };
  world.last.hear(first);

  world.last.die();
  assert.ok(voice.add(talk, ramp(4_000, 4_000)), 'who talks on is heard later');
  await world.pass(8_000);
  open();
  assert.deepEqual(world.last.sent.at(-1), { ...listen, from_s: 0.16 });
  world.last.hear({ type: 'ack', id, seq: null });
  await world.pass(500);
  assert.deepEqual(sound(), [...ramp(2_560, 5_440)]);

  // The server may say again what it said to the lost connection.
  world.last.hear(first);
  world.last.hear({ type: 'heard', id, text: 'And', from_s: 0.2, to_s: 0.3, final: false });
  assert.deepEqual([seen.heard, seen.partial], [['Hello.'], 'And']);
  voice.end(talk);
  assert.deepEqual(world.last.sent.at(-1), { type: 'hush', id });
  let durable = false;
  void voice.settled().then(() => (durable = true));
  world.last.hear({ type: 'heard', id, text: 'And so.', from_s: 0.2, to_s: 0.5, final: true, words });
  await settle();
  assert.equal(durable, false);
  world.last.hear({ type: 'hushed', id, to_s: 0.5 });
  await settle();
  assert.deepEqual([seen.heard, seen.partial], [['Hello.', 'And so.'], '']);
  assert.deepEqual([durable, voice.busy], [true, false]);
});

test('a minute without a connection is made up for quickly, in frames of a fair size and number', async () => {
  const { world, voice, open, sound } = await speaking();
  world.last.die();
  const talk = voice.begin(null);
  for (let second = 0; second < 60; second += 1) voice.add(talk, ramp(second * RATE, RATE));
  await world.pass(8_000);
  open();
  world.last.hear({ type: 'ack', id: talk.id, seq: null });
  await world.pass(1_000);
  assert.ok(world.last.sound.length < 20, `${world.last.sound.length} frames in a second`);
  assert.ok(world.last.sound.every((pcm) => pcm.byteLength <= 32_768));
  // A slow line is not filled further.
  world.last.stuck = 1_000_000;
  const before = world.last.sound.length;
  await world.pass(1_000);
  assert.equal(world.last.sound.length, before);
  world.last.stuck = 0;
  await world.pass(5_000);
  assert.deepEqual(sound(), [...ramp(0, 60 * RATE)]);
});

test('one listening follows the other, also when both wait for a connection', async () => {
  const { world, voice, open } = await speaking();
  world.last.die();
  const [first, second] = [voice.begin('q1'), voice.begin('q2')];
  voice.add(first, ramp(0, 10));
  voice.end(first);
  voice.add(second, ramp(0, 20));
  await world.pass(8_000);
  open();
  for (const { id } of [first, second]) {
    world.last.hear({ type: 'ack', id, seq: null });
    await world.pass(200);
  }
  assert.deepEqual(
    world.last.sent.slice(1).map((frame) => [frame['type'], frame['id']]),
    [
      ['listen', first.id],
      ['hush', first.id],
      ['listen', second.id],
    ],
  );
  assert.deepEqual(world.last.sound, [ramp(0, 10), ramp(0, 20)]);
});

test('a no ends the listening, a not-now is asked again, and the end of the room ends all', async () => {
  const { world, seen, voice } = await speaking();
  const listens = (): number => world.last.sent.filter((one) => one['type'] === 'listen').length;
  const talk = voice.begin('q1');
  const refused = { type: 'refused', id: talk.id, detail: 'no model' };
  world.last.hear({ ...refused, code: 'rate.limited', retry_after_ms: 300 });
  assert.equal(listens(), 1);
  await world.pass(300);
  assert.equal(listens(), 2);
  world.last.hear({ ...refused, code: 'speech.unavailable' });
  assert.deepEqual([seen.refused, voice.busy], [[errorText.byCode['speech.unavailable']], false]);
  assert.ok(voice.add(talk, ramp(0, 10)), 'what comes late is dropped in silence');
  await world.pass(500);
  assert.equal(world.last.sound.length, 0);

  voice.begin('q1');
  const done = voice.settled();
  world.last.hear({ type: 'bye', code: 'room_finished', detail: '' });
  await done;
  assert.deepEqual([voice.busy, seen.ended], [false, 1]);
});

test('what is kept has a bound, and says so', async () => {
  const { world, voice } = await speaking();
  world.last.die();
  const talk = voice.begin(null);
  assert.ok(voice.add(talk, new Int16Array(KEPT_MAX)));
  assert.equal(voice.add(talk, new Int16Array(1)), false);
  voice.forget();
  assert.equal(voice.busy, false);
});

test('guesses of two passages stand side by side until each is settled', () => {
  let all = guessed([], { text: 'one', from_s: 0, to_s: 2 });
  all = guessed(all, { text: 'one two', from_s: 0, to_s: 4 });
  all = guessed(all, { text: 'three', from_s: 3.9, to_s: 5 });
  assert.deepEqual(
    all.map(({ text }) => text),
    ['one two', 'three'],
  );
  assert.deepEqual(
    settled(all, 4).map(({ text }) => text),
    ['three'],
  );
});

test('what is heard is added to what stands there, whoever wrote it', () => {
  for (const [text, more, wanted] of [
    ['', 'I did.', 'I did.'],
    ['I did.', 'Then', 'I did. Then'],
    ['First point:\n', 'I did.', 'First point:\nI did.'],
    ['I did. ', 'Then', 'I did. Then'],
    ['I did.', '', 'I did.'],
  ] as const)
    assert.equal(joined(text, more), wanted);
});

const SAID: Said[] = [
  {
    listen: 'a',
    from_s: 1,
    to_s: 2.4,
    text: 'We moved',
    words: [['We', 1.5, 1.8], ['moved', 2, 2.4]],
  },
  {
    listen: 'a',
    from_s: 4,
    to_s: 5,
    text: 'the data.',
    words: [['the', 4, 4.1], ['data.', 4.1, 4.5]],
  },
  { listen: 'b', from_s: 3, to_s: 3.5, text: 'Twice.', words: [['Twice.', 3, 3.5]] },
];

test('pauses within a listening count, the time between two does not', () => {
  assert.deepEqual(oneClock(SAID), [
    ['We', 0, 0.3],
    ['moved', 0.5, 0.9],
    ['the', 2.5, 2.6],
    ['data.', 2.6, 3],
    ['Twice.', 3, 3.5],
  ]);
});

test('times go with an answer that is what was heard, and not with another text', () => {
  assert.equal(likeness("We moved, the team's data", 'we moved the team’s data!'), 1);
  const same = measured(SAID, 'We moved all the data. Twice.');
  assert.deepEqual([same?.duration_s, same?.words?.length], [3.5, 5]);
  assert.equal(measured(SAID, 'We moved the data. Then I wrote three more sentences.'), null);
  assert.equal(measured(SAID, 'Twice.'), null);
  assert.equal(measured([], 'We moved the data.'), null);
  // Two thousand words and their times fit into no frame.
  const text = Array.from({ length: 4_000 }, (_, n) => `word${n}`).join(' ');
  const long = text.split(' ').map((word, n): TimedWord => [word, n / 3, (n + 1) / 3]);
  const pace = measured([{ listen: 'a', from_s: 0, to_s: 1_334, text, words: long }], text);
  assert.deepEqual([pace?.words, Math.round(pace?.duration_s ?? 0)], [undefined, 1_333]);
});

test('where the reader gives no times for words, the pace is still measured', () => {
  const plain = SAID.map((one) => ({ ...one, words: [] }));
  assert.deepEqual(measured(plain, 'We moved the data. Twice.'), { duration_s: 4.5 });
  assert.equal(measured(plain, 'Twice.'), null);
});

test('a reload brings back what was said, and nothing counts twice', () => {
  const [first, second] = SAID as [Said, Said, Said];
  const line: Line = {
    seq: 2,
    at: AT,
    kind: 'said',
    text: first.text,
    question_id: 'q1',
    spoken: { listen: 'a', from_ms: 1_000, to_ms: 2_400, at: AT },
    words: first.words,
  };
  assert.deepEqual(saidFor('q1', [line], [first, second]), [first, second]);
  assert.deepEqual(saidFor('q2', [line], []), []);
});
