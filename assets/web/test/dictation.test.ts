// An answer that is spoken is sent whole, or its speaker is told what is missing.
import './runes.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Room } from '../src/room/room.svelte.ts';
import { isUnread } from '../src/speech/unread.ts';
import { speech as s } from '#messages';

const { Dictation } = await import('../src/speech/dictation.svelte.ts');

// A room whose microphone is on, and a server that reads the last words or refuses them.
function speaking(refuses: boolean) {
  const sent: string[] = [];
  const listening = {
    phase: 'off',
    partial: '',
    behind: 0,
    missed: false,
    forgive: () => undefined,
    onfinal: (): void => undefined,
    stop: async (): Promise<void> => {
      [listening.phase, listening.missed] = ['off', refuses];
    },
  };
  const room = {
    listening,
    draft: 'I moved the handover',
    sending: false,
    view: { lines: [] },
    submit: (): string => (sent.push(room.draft), ''),
  };
  const dictation = new Dictation(room as unknown as Room);
  dictation.turn('q1');
  listening.phase = 'listening';
  return { dictation, listening, room, sent };
}

test('an answer waits for its last words and goes out with them', async () => {
  const { dictation, sent } = speaking(false);
  assert.equal(await dictation.submit(), '');
  assert.equal(sent.length, 1);
});

test('without its last words no answer goes out before its speaker knows', async () => {
  const { dictation, sent } = speaking(true);
  assert.equal(await dictation.submit(), s.unread);
  assert.deepEqual([sent.length, dictation.waits], [0, false]);
  assert.equal(await dictation.submit(), '');
  assert.equal(sent.length, 1);
});

test('whoever has typed since the refusal is not held up', async () => {
  const { dictation, listening, room, sent } = speaking(true);
  await listening.stop();
  room.draft = 'I moved the handover by an hour';
  dictation.typed();
  assert.equal(await dictation.submit(), '');
  assert.deepEqual(sent, [room.draft]);
});

test('a page with words that nobody has read is not closed unasked', () => {
  for (const [phase, state, expected] of [
    ['off', 'waiting', false],
    ['asking', 'waiting', false],
    ['listening', 'open', false],
    ['listening', 'waiting', true],
    ['listening', 'connecting', true],
    ['finishing', 'open', true],
  ] as const) {
    assert.equal(isUnread(phase, { state }), expected, `${phase}, ${state}`);
  }
});
