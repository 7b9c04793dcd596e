// A link into one interview: whoever leads shows it once more, and somebody without an account comes
// in by it and gets no further.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Browser } from './browser.mjs';
import { fromMenu } from './room-steps.mjs';
import { Server } from './server.mjs';

const PASSWORD = 'a quiet river at dawn';
const server = new Server();
let browser;
let room;
const ines = { email: 'ines@example.org', display_name: 'Ines', role: 'interviewer' };

async function call(path, body, token) {
  const headers = { 'Content-Type': 'application/json' };
  if (token) headers.Authorization = `Bearer ${token}`;
  const request = { method: 'POST', headers, body: JSON.stringify(body) };
  const response = await fetch(server.url + path, request);
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

before(async () => {
  await server.start();
  browser = await Browser.open(server.url);
  const token = server.setupLink().split('#').at(-1);
  const account = { display_name: 'Amara Osei', email: 'amara@example.org', password: PASSWORD };
  const admin = await call('/api/v1/setup', { token, organisation: 'Lighthouse', ...account });
  await call('/api/v1/people', { ...ines, password: PASSWORD }, admin.access_token);
  const login = await call('/api/v1/auth/login', { email: ines.email, password: PASSWORD });
  const live = { kind: 'live', title: 'Porter, first round' };
  room = (await call('/api/v1/interviews', live, login.access_token)).id;
  const guest = { email: 'noor@example.org', part: 'candidate' };
  await call(`/api/v1/interviews/${room}/members`, guest, login.access_token);
});

after(async () => {
  await browser?.close();
  await server.remove();
});

test('a link leads into one interview and no further', async () => {
  const leads = await browser.person();
  await leads.goto(`${server.url}/signin?next=/rooms/${room}`);
  await leads.getByLabel('Email').fill(ines.email);
  await leads.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await leads.getByRole('button', { name: 'Sign in', exact: true }).click();
  await fromMenu(leads, 'Show noor’s invitation link');
  const link = await leads.getByLabel('Link for noor (this interview only)').inputValue();

  const guest = await browser.person();
  await guest.goto(link);
  await guest.waitForURL(`**/rooms/${room}`);
  await guest.getByText('Lighthouse · Porter, first round').waitFor();
  assert.equal(await guest.getByRole('link', { name: 'Progress' }).count(), 0);
  for (const elsewhere of ['/', '/account', '/progress']) {
    await guest.goto(server.url + elsewhere);
    await guest.waitForURL(`**/rooms/${room}`);
  }
  if (process.env.PICTURES) {
    await leads.screenshot({ path: `${process.env.PICTURES}/leads.png` });
  }
});
