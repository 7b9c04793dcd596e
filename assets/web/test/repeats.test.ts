// A write is applied once, however its responses are lost and however often the button is pressed.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { beforeEach, mock, test } from 'node:test';
import { ApiError, isUnconfirmed, saying, sayingFailed } from '../src/api/client.ts';
import { watchActivity } from '../src/lib/activity.ts';
import { storesNothing } from '../src/lib/api/routeKinds.ts';
import { send } from '../src/lib/api/send.ts';
import { saveUnchanged } from '../src/lib/api/versions.ts';
import { errorText } from '#messages';

// A status, or 0 for a broken connection.
type Loss = number;
const OUTAGE: Loss[] = [0, 0, 0];

let applied: string[] = [];
let losses: (Loss | null)[] = [];
let refusal: { status: number; code: string; applied?: boolean } | null = null;
let record = { text: 'first' };
const results = new Map<string, { body: unknown; tag: string }>();

// Honours keys and `If-Match` as the server does.
function respond(url: string, { method, headers, body }: RequestInit): Response {
  const [key, version] = ['Idempotency-Key', 'If-Match'].map((n) => new Headers(headers).get(n));
  if (refusal) return Response.json(refusal, { status: refusal.status });

  let result = results.get(key ?? '');
  if (!result) {
    if (version && version !== record.text) {
      return Response.json({ code: 'precondition.failed' }, { status: 412 });
    }
    if (method === 'PUT') record = JSON.parse(body as string) as typeof record;
    if (method !== 'GET') applied.push(`${method} ${url.replace('/api/v1', '')}`);
    result = { body: { ...record, count: applied.length }, tag: record.text };
    if (key) results.set(key, result);
  }
  return Response.json(result.body, { headers: { ETag: result.tag } });
}

const page = new EventTarget();
Object.assign(globalThis, {
  document: { cookie: '' },
  addEventListener: page.addEventListener.bind(page),
  fetch: (url: string, init: RequestInit): Promise<Response> => {
    const response = respond(url, init);
    const loss = losses.shift() ?? null;
    if (loss === 0) return Promise.reject(new TypeError('Failed to fetch'));
    return Promise.resolve(loss ? new Response('<h1>Proxy</h1>', { status: loss }) : response);
  },
});
mock.method(globalThis, 'setTimeout', (wake: () => void) => queueMicrotask(wake));
watchActivity(() => undefined);

function click<Result>(action: () => Promise<Result>): Promise<Result> {
  page.dispatchEvent(new Event('click'));
  return action();
}

async function clickInOutage(action: () => Promise<unknown>, lost: Loss[] = OUTAGE): Promise<void> {
  losses = [...lost];
  await assert.rejects(click(action), isUnconfirmed);
}

const post = (path: string, body?: unknown) => () => send('POST', path, { body });
const save = (text: string, version: string) => () =>
  send('PUT', '/notes/1', { body: { text }, headers: { 'If-Match': version } });

beforeEach(async () => {
  [losses, refusal, record] = [[], null, { text: 'first' }];
  // This ends the keys of the test before.
  await click(post('/elsewhere'));
  applied = [];
});

test('a lost response is fetched again, for every method and from any proxy', async () => {
  for (const method of ['POST', 'PUT', 'PATCH', 'DELETE']) {
    for (const loss of [0, 502, 503, 504, 524]) {
      [applied, losses] = [[], [loss, loss]];
      const result = await click(() => send<{ count: number }>(method, '/a', { body: record }));
      assert.deepEqual([applied, result.count], [[`${method} /a`], 1], `${loss}`);
    }
  }
});

test('pressing again after an unknown outcome repeats it, and after a known one does not', async () => {
  const comment = post('/people/1/comments', { text: 'Strong.' });
  await clickInOutage(comment);
  await click(post('/positions/1/booking-links/preview'));
  await click(save('typed meanwhile', 'first'));
  await clickInOutage(comment, [500]);
  await click(comment);
  assert.equal(applied.filter((one) => one.endsWith('/comments')).length, 1);

  await click(comment);
  assert.equal(applied.filter((one) => one.endsWith('/comments')).length, 2);
});

test('an upload is recognised although its form is built again', async () => {
  const upload = (text: string) => (): Promise<unknown> => {
    const body = new FormData();
    body.set('file', new File([text], 'cv.txt'));
    return send('POST', '/files', { body });
  };
  await clickInOutage(upload('A baker'));
  await click(upload('A baker'));
  assert.equal(applied.length, 1);

  await clickInOutage(upload('A baker'));
  await click(upload('A head baker'));
  assert.equal(applied.length, 3);
});

test('an action of several steps repeats none of them', async () => {
  const open = async (): Promise<void> => {
    for (const path of ['/kits', '/positions', '/pages']) await post(path)();
  };
  losses = [null, ...OUTAGE];
  await assert.rejects(click(open), isUnconfirmed);
  losses = [null, null, ...OUTAGE];
  await assert.rejects(click(open), isUnconfirmed);
  await click(open);
  assert.deepEqual(applied, ['POST /kits', 'POST /positions', 'POST /pages']);
});

test('an autosave that was confirmed late does not swallow the next click', async () => {
  await click(post('/interviews/1/questions/next'));
  losses = [...OUTAGE];
  await assert.rejects(save('note', 'first')(), isUnconfirmed);
  await save('note', 'first')();
  await click(post('/interviews/1/questions/next'));
  assert.equal(applied.filter((one) => one.endsWith('/next')).length, 2);
});

test('what was reversed in between is done again', async () => {
  await clickInOutage(post('/positions/1/close'));
  await click(post('/positions/1/reopen'));
  await click(post('/positions/1/close'));
  assert.equal(applied.length, 3);

  const set = (text: string) => () => send('PUT', '/notes/1', { body: { text } });
  await clickInOutage(set('on'));
  await clickInOutage(set('off'));
  await click(set('on'));
  assert.equal(record.text, 'on');
});

test('a save does not conflict with an unconfirmed one of its own, but with others', async () => {
  await clickInOutage(save('mine', 'first'));
  await click(save('mine, longer', 'first'));
  assert.equal(record.text, 'mine, longer');

  await clickInOutage(save('again', 'mine, longer'));
  record = { text: 'theirs' };
  await assert.rejects(click(save('again, longer', 'mine, longer')), { status: 412 });
  assert.equal(record.text, 'theirs');
});

test('an unconfirmed Undo of a list row can be repeated', async () => {
  const row = { text: 'first' };
  const source = {
    read: () => send<typeof row>('GET', '/notes/1'),
    valuesOf: ({ text }: typeof row) => text,
  };
  const undo = (): Promise<unknown> =>
    saveUnchanged(row, source, (headers) =>
      send('PUT', '/notes/1', { body: { text: 'restored' }, headers }),
    );
  losses = [null, ...OUTAGE];
  await assert.rejects(click(undo), isUnconfirmed);
  await click(undo);
  assert.deepEqual([applied.length, record.text], [1, 'restored']);
});

test('only a refusal is worded as a failure', async () => {
  const worded = (path: string): Promise<string> =>
    click(post(path)).then(String, (error: unknown) =>
      sayingFailed(error, (why) => `Not saved. ${why}`),
    );
  losses = [0, 502, 504];
  assert.equal(await worded('/a'), errorText.unconfirmed.lost);
  // The limit is checked before the key, so it says nothing about the first request.
  refusal = { status: 429, code: 'rate.limited' };
  assert.equal(await worded('/a'), errorText.unconfirmed.lost);
  assert.match(await worded('/b'), /^Not saved\. Too many/);

  refusal = { status: 404, code: 'not_found' };
  losses = [0];
  assert.match(await worded('/c'), /^Not saved\./);
  losses = [0];
  assert.equal(await worded('/auth/reset-password'), errorText.unconfirmed.once);
  refusal = { ...refusal, applied: true };
  assert.equal(await worded('/d'), errorText.unconfirmed.applied);
});

test('a read that gets no answer says so', async () => {
  losses = [...OUTAGE];
  const error: unknown = await click(post('/booking/slots')).catch((cause: unknown) => cause);
  assert.ok(error instanceof ApiError && !error.isUnconfirmed);
  assert.equal(saying(error), errorText.byCode.offline);
});

test('the routes that are taken for reads are those that the API describes as such', () => {
  type Operation = { 'x-unkeyed'?: string };
  const document = JSON.parse(readFileSync('../../tests/golden/openapi.json', 'utf8')) as {
    paths: Record<string, Record<string, Operation>>;
  };
  // A ticket is used up by one socket, and a call is joined again with each offer.
  const transient = ['/interviews/{id}/ticket', '/interviews/{id}/call/me'];
  for (const [full, operations] of Object.entries(document.paths)) {
    const path = full.replace('/api/v1', '');
    for (const [method, { 'x-unkeyed': why }] of Object.entries(operations)) {
      if (method === 'get' || transient.includes(path)) continue;
      const isRead = storesNothing({ method: method.toUpperCase(), path });
      if (!why) assert.ok(!isRead, `${path} writes`);
      else if (/^it (writes nothing|only reads)$/.test(why)) assert.ok(isRead, path);
    }
  }
});
