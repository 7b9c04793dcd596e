// The code pad's sync, starter code and replay. The server and the network are simulated.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  difference,
  toChangeSet,
  toList,
  toText,
  wellFormed,
} from '../src/realtime/pad/changes.ts';
import type { Change, Pad } from '../src/realtime/pad/protocol.ts';
import { stepAt, stepsOf } from '../src/realtime/pad/replay.ts';
import { toLanguage, toQuestion } from '../src/realtime/pad/starter.ts';
import { SimulatedServer, type Member } from './padServer.ts';
import { insert, seeded, Typing } from './padTypist.ts';
import { testSeed } from './seed.ts';

const RUNS = 200;
const TASK = { python: { starter: 'def f():\n' }, javascript: { starter: 'function f() {}\n' } };
const EMPTY: Pad = { text: '', version: 0, language: 'python', question_id: null };

async function converged(server: SimulatedServer, label = ''): Promise<string> {
  await server.clock.pass(60_000);
  for (const { sync, shown } of server.members) {
    assert.deepEqual(sync.pad, server.pad, label);
    assert.equal(sync.doc.toString(), server.pad.text, label);
    assert.equal(shown.toString(), server.pad.text, label);
    assert.deepEqual([sync.state, sync.draft], ['saved', null], label);
  }
  return server.pad.text;
}

function change({ sync }: Member, changes: Change[]): void {
  sync.edit(toChangeSet(changes, sync.doc.length));
}

test('three random typists converge with lost replies, reloads and a killed leader', async () => {
  const totals = { lost: 0, resent: 0, acknowledged: 0 };
  for (let run = 1; run <= RUNS; run += 1) {
    const seed = testSeed(run);
    const random = seeded(seed);
    const typing = new Typing(random);
    const server = new SimulatedServer();
    const during = (act: () => void) => server.clock.later(random() * 8000, act);
    for (const oneWayMs of [5, 40, 300]) {
      const member = server.join(oneWayMs);
      member.loses = (frame) => {
        const isLost = frame?.type !== 'pad_version' && random() < 0.1;
        totals.lost += Number(isLost);
        return isLost;
      };
      for (let key = 0; key < 30; key += 1) during(() => typing.press(member.sync));
      during(() => (random() < 0.5 ? member.reload() : member.cut(random() * 2000)));
    }
    during(() => server.kill(500 + random() * 2000, random() < 0.5));
    await server.clock.pass(12_000);
    for (const member of server.members) member.loses = () => false;
    // A client notices a lost edit at the next one.
    server.members.slice(0, 1).forEach((member) => typing.press(member.sync));

    const text = await converged(server, `seed ${seed}`);
    assert.equal(Typing.found(text), typing.expected, `seed ${seed}`);
    const logged = new Set(server.log.map((edit) => edit.id));
    for (const { acknowledged, sent } of server.members) {
      for (const id of acknowledged) assert.ok(logged.has(id), `seed ${seed} lost ${id}`);
      totals.acknowledged += acknowledged.size;
      totals.resent += sent.length - new Set(sent).size;
    }
  }
  assert.ok(Math.min(...Object.values(totals)) > RUNS / 2, JSON.stringify(totals));
});

test('keystrokes are sent in batches, and the state is saved only after the reply', async () => {
  const server = new SimulatedServer();
  const member = server.join();
  for (let key = 0; key < 20; key += 1) {
    insert(member.sync, key, 'x');
    assert.equal(member.sync.state, 'saving');
    await server.clock.pass(100);
  }
  assert.equal(await converged(server), 'x'.repeat(20));
  assert.equal(member.sent.length, 5);
});

test('text typed offline is reported as unsaved, and survives a reload', async () => {
  const server = new SimulatedServer();
  const [away, other] = [server.join(), server.join()];
  away.cut(600_000);
  insert(away.sync, 0, 'mine');
  insert(other.sync, 0, 'theirs ');
  await server.clock.pass(10_000);
  assert.equal(away.sync.state, 'retrying');
  away.reload();
  assert.equal(await converged(server), 'theirs mine');
});

test('a large paste and a change on every line are split into frames', async () => {
  const server = new SimulatedServer();
  const [member] = [server.join(), server.join()];
  const line = '"\\\u0001😀é\r\n';
  const text = line.repeat(5900);
  insert(member.sync, 0, text);
  assert.equal(await converged(server), text);
  // Near the size limit, text that is added at the top fits only after the bottom is deleted.
  const indents = Array.from({ length: 2000 }, (_, n): Change => {
    return [n * line.length, n * line.length, '    '];
  });
  change(member, [...indents, [2000 * line.length, text.length, '']]);
  assert.equal(await converged(server), `    ${line}`.repeat(2000));
});

test('two pastes that fit only one at a time stay unsaved until there is room', async () => {
  const server = new SimulatedServer();
  const [first, second] = [server.join(), server.join()];
  second.cut(10_000);
  insert(first.sync, 0, 'a'.repeat(60_000));
  insert(second.sync, 0, 'b'.repeat(10_000));
  await server.clock.pass(20_000);
  assert.deepEqual([second.sync.state, second.sync.refusal], ['refused', 'input.too_large']);
  assert.equal(second.sync.doc.length, 70_000);
  change(first, [[1, 60_000, '']]);
  assert.equal(await converged(server), `a${'b'.repeat(10_000)}`);
});

test('a rate limit is retried, and a closed room leaves the text on screen', async () => {
  const server = new SimulatedServer();
  const { sync } = server.join();
  server.refusal = 'rate.limited';
  insert(sync, 0, 'a');
  await server.clock.pass(3000);
  server.refusal = '';
  assert.equal(await converged(server), 'a');
  server.refusal = 'room.closed';
  insert(sync, 1, 'b');
  await server.clock.pass(3000);
  assert.deepEqual([sync.state, sync.doc.toString(), server.pad.text], ['refused', 'ab', 'a']);
});

test('members who all load the starter code add it once, apart from what was typed', async () => {
  const server = new SimulatedServer();
  const members = [server.join(), server.join(40), server.join(300)];
  const task = { python: { starter: '# 😀\n'.repeat(3000) } };
  const target = { question_id: 'q', task, earlier: undefined };
  for (const key of [0, 1]) members.slice(0, 1).forEach(({ sync }) => insert(sync, key, 'x'));
  for (const { sync } of members) sync.plan((pad) => toQuestion(pad, undefined, target));
  const text = await converged(server);
  assert.equal(text, task.python.starter);
  assert.equal(server.log.filter((edit) => edit.question_id).length, 1);

  const [before, after] = [stepsOf(server.log, null), stepsOf(server.log, 'q')];
  assert.equal(before.at(-1)?.doc.toString(), 'x');
  assert.equal(members[0]?.setAside[0]?.text, 'xx');
  assert.equal(after[stepAt(after, server.pad.version)]?.doc.toString(), text);
});

async function open(server: SimulatedServer, by: Member, question_id: string, text: string) {
  by.sync.plan(() => ({ question_id, text }));
  await server.clock.pass(1000);
}

test('text typed offline stays with its question, and returns with it once', async () => {
  for (const [start, known] of [
    ['one', 'one'],
    ['one', 'mine one'],
    ['', ''],
  ] as const) {
    const server = new SimulatedServer();
    const [away, other] = [server.join(), server.join()];
    await open(server, other, 'a', start);
    away.cut(600_000);
    insert(away.sync, 0, 'mine ');
    await open(server, other, 'b', 'two');
    away.reload();
    assert.equal(await converged(server), 'two');
    const text = `mine ${start}`;
    assert.deepEqual(away.setAside, [{ base_version: 1, changes: [[0, 0, 'mine ']], text }]);
    await open(server, other, 'a', known);
    assert.equal(await converged(server), text);
  }
});

test('typing is set aside when its code is deleted, or the pad is full or closed', async () => {
  for (const refusal of ['', 'room.full', 'room.closed']) {
    const server = new SimulatedServer();
    const [slow, other] = [server.join(300), server.join()];
    await open(server, other, 'a', 'f()');
    server.refusal = refusal;
    insert(slow.sync, 2, 'x');
    if (!refusal) change(other, [[0, 3, '']]);
    await server.clock.pass(3000);
    assert.equal(slow.setAside.at(-1)?.text, 'f(x)', refusal);
  }
});

test('several replacements set the same typing aside once', async () => {
  const server = new SimulatedServer();
  const [away, other] = [server.join(), server.join()];
  await open(server, other, 'a', 'f()');
  away.cut(10_000);
  insert(away.sync, 2, 'x');
  for (const text of ['g()', 'h()']) await open(server, other, 'a', text);
  await converged(server);
  assert.equal(away.setAside.map((one) => one.text).join(), 'f(x)');
});

test('a change of language replaces only untouched starter code', () => {
  const pad = { ...EMPTY, text: TASK.python.starter };
  const language = 'javascript';
  assert.deepEqual(toLanguage(pad, language, TASK), { language, text: TASK.javascript.starter });
  assert.deepEqual(toLanguage({ ...pad, text: 'def f():\n  1' }, language, TASK), { language });
  assert.equal(toLanguage(pad, 'python', TASK), null);
});

test('a question opens with its earlier code, or its starter in a fitting language', () => {
  const pad = { ...EMPTY, text: 'typed', question_id: 'old' };
  const target = { question_id: 'q', task: TASK, earlier: undefined };
  const earlier = { ...EMPTY, text: 'before', language: 'go' };
  const sql = { sql: { starter: 'SELECT 1' } };
  assert.equal(toQuestion(pad, undefined, target)?.text, TASK.python.starter);
  assert.equal(toQuestion(pad, undefined, { ...target, earlier })?.text, 'before');
  assert.equal(toQuestion(pad, TASK, { ...target, task: sql })?.language, 'sql');
  assert.equal(toQuestion({ ...pad, language: 'sql' }, sql, target)?.language, 'python');
  assert.deepEqual(toQuestion(pad, TASK, target), { question_id: 'q' }, 'another try');
  const java = toQuestion({ ...pad, language: 'java' }, { python: { starter: '' } }, target);
  assert.deepEqual(java, { question_id: 'q', text: '' });
});

test('a cursor is moved through later edits and unsaved text', async () => {
  const server = new SimulatedServer();
  const [reader, writer] = [server.join(), server.join()];
  insert(writer.sync, 0, 'abc');
  await converged(server);
  insert(writer.sync, 0, '12');
  await converged(server);
  insert(reader.sync, 0, '_');
  assert.equal(reader.sync.toLocal(1, 2), 5);
  assert.equal(reader.sync.toLocal(1, 999), 6);
  assert.equal(reader.sync.toLocal(3, 0), null);
});

test('no change splits a surrogate pair', () => {
  const doc = toText('a😀');
  const repaired = (changes: Change[]) => toList(wellFormed(toChangeSet(changes, 3), doc));
  assert.deepEqual(repaired([[2, 3, '\ude01']]), [[1, 3, '😁']]);
  assert.deepEqual(repaired([[0, 0, '\ud83d']]), [[0, 0, '\uFFFD']]);
  assert.deepEqual(difference('\u{1F600}', '\u{1FA00}'), [[0, 2, '\u{1FA00}']]);
});
