// What the page asks of the server's voice: which pieces, and in which order.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sentencesOf } from '../src/practice/room/sentences.ts';
import { type Sound, SoundQueue } from '../src/practice/room/soundQueue.ts';

test('a text is cut after sentences, but not after titles, initials or "e.g."', () => {
  const second = 'As Sr. Engineer at J. P. Morgan Inc. Europe, what did you use, e.g. Node.js?';
  assert.deepEqual(sentencesOf(`Thank you.\n${second} “Why?” Tell me. `), [
    'Thank you.',
    second,
    '“Why?”',
    'Tell me.',
  ]);
  assert.deepEqual(sentencesOf('Thank you. 你为什么？'), ['Thank you.', '你为什么？']);
  assert.deepEqual(sentencesOf(' … 🙂'), []);
});

test('any text is cut into pieces that the server takes, and no letter is lost', () => {
  const parts = ['word', ' ', ', ', '. ', '? ', 'Dr', 'Ü', '语', '𐐀', 'x'.repeat(150), '\n'];
  let seed = 1;
  const pick = (): string => parts[(seed = (seed * 48_271) % 2_147_483_647) % parts.length] ?? '';
  const letters = (text: string): string => text.replace(/\P{L}/gu, '');

  for (let length = 0; length < 300; length += 1) {
    const text = Array.from({ length }, pick).join('');
    const pieces = sentencesOf(text);
    assert.equal(letters(pieces.join('')), letters(text));
    assert.ok(pieces.every((piece) => new TextEncoder().encode(piece).length <= 600));
  }
});

function server(reply: (sentence: string) => Sound = () => new ArrayBuffer(1)) {
  const asked: string[] = [];
  const queue = new SoundQueue((sentence) => {
    asked.push(sentence);
    return Promise.resolve(reply(sentence));
  });
  return { asked, queue };
}

test('an awaited sentence goes before prepared ones, and none is fetched twice', async () => {
  const { asked, queue } = server();
  queue.prepare(['first', 'second', 'third']);
  assert.equal(queue.has('third'), false);
  await Promise.all(queue.get(['reply', 'third']));
  assert.equal(queue.has('third'), true);
  await Promise.all(queue.get(['first', 'second']));
  assert.deepEqual(asked, ['reply', 'third', 'first', 'second']);
});

test('a failure ends every wait, and the sentence is asked for again later', async () => {
  let isDown = true;
  const { asked, queue } = server(() => (isDown ? 'failed' : new ArrayBuffer(1)));
  assert.deepEqual(await Promise.all(queue.get(['one', 'two'])), ['failed', 'failed']);

  isDown = false;
  assert.ok((await queue.get(['one'])[0]) instanceof ArrayBuffer);
  assert.deepEqual(asked, ['one', 'one']);
});
