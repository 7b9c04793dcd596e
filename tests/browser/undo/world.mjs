// An organisation with one person in each role, and what all of them can read of a record.
import assert from 'node:assert/strict';
import { setTimeout as pause } from 'node:timers/promises';
import { isDeepStrictEqual } from 'node:util';
import { PASSWORD } from '../hiring.mjs';
import { Server } from '../server.mjs';

const NAMES = { admin: 'Amara Osei', manager: 'Marta Keller', interviewer: 'Ilse Brandt', candidate: 'Noor Haddad' };
// These say when or how often a record was written, and an undo is a write.
const STAMPS = ['updated_at', 'saved_at', 'revision', 'last_seq'];
// A history gains the action and its undo, and must lose nothing.
const HISTORIES = ['timeline'];
const SETTLE_MS = 8_000;
const POLL_MS = 400;

export const inMinutes = (minutes) => new Date(Math.round(Date.now() / 60_000 + minutes) * 60_000).toISOString();

export class World {
  server = new Server();
  people = {};
  #serial = 0;

  async start() {
    await this.server.start();
    const login = (role) => ({ email: `${role}@example.org`, password: PASSWORD });
    const token = this.server.setupLink().split('#')[1];
    const setup = { token, organisation: 'Harbour Trust', display_name: NAMES.admin, ...login('admin') };
    const enter = ({ access_token, person }) => ({ id: person.id, token: access_token });
    this.people.admin = enter(await this.as(null)('POST', '/setup', setup));

    for (const role of ['manager', 'interviewer', 'candidate']) {
      await this.admin('POST', '/people', { role, display_name: NAMES[role], ...login(role) });
      this.people[role] = enter(await this.as(null)('POST', '/auth/login', login(role)));
    }
  }

  // A name that no other case has.
  unique(name) {
    return `${name} ${(this.#serial += 1)}`;
  }

  async read(person, method, path, body) {
    const isForm = body instanceof FormData;
    const headers = {
      ...(!isForm && { 'Content-Type': 'application/json' }),
      ...(person && { Authorization: `Bearer ${person.token}` }),
    };
    const init = { method, headers, body: isForm ? body : JSON.stringify(body) };
    const response = await fetch(`${this.server.url}/api/v1${path}`, init);
    const text = await response.text();
    const isJson = response.headers.get('content-type')?.includes('json');
    return { status: response.status, body: isJson ? JSON.parse(text) : text };
  }

  // Calls the API as this person, and expects success.
  as(person) {
    return async (method, path, body = method === 'POST' ? {} : undefined) => {
      const response = await this.read(person, method, path, body);
      assert.ok(response.status < 300, `${method} ${path}: ${JSON.stringify(response.body)}`);
      return response.body;
    };
  }

  get admin() {
    return this.as(this.people.admin);
  }

  // Waits for the report of a finished interview, which would otherwise count as a change.
  async reported(interview, owner = this.people.admin) {
    const read = () => this.as(owner)('GET', interview);
    assert.ok((await settled(read, (one) => one.report_ready)).report_ready, `${interview} has no report`);
  }

  // `views` are paths that each role reads, `others` further readers, and `links` requests that
  // need no account, as a path and a body.
  async snapshot({ views = [], others = {}, links = [] }) {
    const seen = {};
    const note = (name, { status, body }) => (seen[name] = status < 300 ? body : status);
    const readAll = async ([role, person]) => {
      for (const path of views) note(`${role} ${path}`, await this.read(person, 'GET', path));
    };
    await Promise.all(Object.entries({ ...this.people, ...others }).map(readAll));
    for (const [path, body] of links) note(`link ${path}`, await this.read(null, 'POST', path, body));
    return seen;
  }
}

// The places where `after` is not `before`. `may` names further fields that are allowed to differ.
export function differences(before, after, may = [], place = '') {
  const name = place.split('.').at(-1);
  if (isDeepStrictEqual(before, after) || STAMPS.includes(name) || may.includes(name)) return [];
  if (HISTORIES.includes(name) && before && after) {
    const kept = (entry) => (after.items ?? after).some((other) => isDeepStrictEqual(entry, other));
    return (before.items ?? before).every(kept) ? [] : [`${place} lost an entry`];
  }
  if (!(before instanceof Object && after instanceof Object)) {
    return [`${place}: ${JSON.stringify(before)} became ${JSON.stringify(after)}`];
  }
  const keys = new Set([...Object.keys(before), ...Object.keys(after)]);
  return [...keys].flatMap((key) => differences(before[key], after[key], may, `${place}.${key}`));
}

// Reads until `isDone` accepts the result or time is up, and returns the last one. Workers and
// pages follow a write a moment later.
export async function settled(read, isDone) {
  const deadline = Date.now() + SETTLE_MS;
  for (;;) {
    const result = await read();
    if (isDone(result) || Date.now() > deadline) return result;
    await pause(POLL_MS);
  }
}

// Does, undoes and compares what `look` sees. The action must change something.
export async function assertRestored({ look, act, undo, may }) {
  const before = await look();
  const compare = async () => differences(before, await look(), may);

  await act();
  assert.notDeepEqual(await settled(compare, (found) => found.length > 0), [], 'the action changed nothing');
  await undo();
  assert.deepEqual(await settled(compare, (found) => found.length === 0), []);
}
