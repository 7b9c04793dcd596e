// A form sends the version that it was filled from, and a stale save loses neither side.
import './runes.ts';
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { send } from '../src/lib/api/send.ts';
import { facts, merge } from '../src/lib/merge.ts';

const { Editor } = await import('../src/ui/editor.svelte.ts');

const FIRST = { title: 'Week 1', note: '', seats: 20 };
type Stored = typeof FIRST;

let record = FIRST;
let version = 0;
let statuses: number[] = [];

function store(change: Partial<Stored>): void {
  record = { ...record, ...change };
  version += 1;
}

Object.assign(globalThis, {
  document: { cookie: '' },
  fetch: (_: string, { method, headers, body }: RequestInit): Promise<Response> => {
    if (method === 'PUT') {
      const status = new Headers(headers).get('If-Match') === `"${version}"` ? 200 : 412;
      statuses.push(status);
      if (status === 412)
        return Promise.resolve(Response.json({ code: 'precondition.failed' }, { status }));
      store(JSON.parse(body as string) as Stored);
    }
    return Promise.resolve(Response.json(record, { headers: { ETag: `"${version}"` } }));
  },
});
beforeEach(() => {
  store(FIRST);
  statuses = [];
});

const read = (): Promise<Stored> => send('GET', '/record');

function open(stored: Stored) {
  const editor = new Editor(stored, {
    read,
    valuesOf: ({ title, note }) => ({ title, note }),
    describe: (values) => facts(values),
  });
  const save = (): Promise<boolean> =>
    editor.save((headers, current) =>
      send<Stored>('PUT', '/record', { body: { ...current, ...editor.values }, headers }),
    );
  return { editor, save };
}

for (const origin of ['its own GET', 'a list']) {
  test(`a refresh does not advance the version of a form that was filled from ${origin}`, async () => {
    const { editor, save } = open(origin === 'a list' ? { ...FIRST } : await read());
    editor.values.title = 'Mine';
    store({ note: 'Theirs' });
    await read();

    assert.equal(await save(), false);
    assert.equal(record.title, FIRST.title);
    assert.deepEqual(
      editor.changes?.map(({ text }) => text),
      ['Theirs'],
    );

    assert.equal(await save(), true);
    assert.deepEqual(record, { ...FIRST, title: 'Mine', note: 'Theirs' });
  });
}

test('consecutive saves do not conflict', async () => {
  const { editor, save } = open(await read());
  for (const title of ['One', 'Two']) {
    editor.values.title = title;
    await save();
  }
  assert.deepEqual(statuses, [200, 200]);
});

test('a change outside the form is kept without a question', async () => {
  const { editor, save } = open(await read());
  editor.values.title = 'Mine';
  store({ seats: 30 });

  assert.equal(await save(), true);
  assert.deepEqual(record, { ...FIRST, title: 'Mine', seats: 30 });
});

test('a retry after a lost response counts as saved', async () => {
  const { editor, save } = open(await read());
  editor.values.title = 'Mine';
  store({ title: 'Mine' });

  assert.equal(await save(), true);
});

test('a list of objects without ids is merged as one value', () => {
  const mine = { hours: [{ from: '09:00' }, { from: '14:00' }] };
  assert.deepEqual(merge({ hours: [] }, mine, { hours: [{ from: '10:00' }] }), mine);
});

test('questions that two people add at once are both kept', () => {
  const form = (...texts: string[]) => ({ questions: texts.map((text) => ({ text })) });
  const merged = merge(form('Why us?'), form('Why us?', 'Nights?'), form('Why us?', 'Licence?'));
  assert.deepEqual(merged, form('Why us?', 'Nights?', 'Licence?'));
});
