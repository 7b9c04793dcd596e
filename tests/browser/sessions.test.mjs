// Staying signed in, losing no work when a session ends, and a required second factor.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';
import { codeOf } from './totp.mjs';

const password = 'a quiet river at dawn';
const ADMIN = { display_name: 'Amara Osei', email: 'amara@example.org', password };
const SAM = { display_name: 'Sam Reyes', email: 'sam@example.org', password };

const server = new Server();
let browser;
let key;

const button = (scope, name) => scope.getByRole('button', { name, exact: true });
const heading = (page, name) => page.getByRole('heading', { name, exact: true });
const lasting = async (page) => (await page.context().cookies()).map(({ expires }) => expires > 0);

async function post(path, body, token = key) {
  const headers = { 'Content-Type': 'application/json' };
  if (token) headers.Authorization = `Bearer ${token}`;
  const init = { method: 'POST', headers, body: JSON.stringify(body) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

async function signIn(page, { email }) {
  await page.getByLabel('Email').fill(email);
  await page.getByLabel('Password', { exact: true }).fill(password);
  await button(page, 'Sign in').click();
}

async function open(person, path) {
  const page = await browser.person();
  await page.goto(server.url + path);
  await signIn(page, person);
  return page;
}

async function startPractice(token) {
  const { id } = await post('/interviews', { kind: 'practice', questions: ['Why us?'] }, token);
  await post(`/interviews/${id}/start`, {}, token);
  return id;
}

async function setUpFactor(page) {
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Password', { exact: true }).fill(password);
  await button(dialog, 'Next').click();
  const secret = await dialog.getByLabel('Key').inputValue();
  await dialog.getByLabel('Code', { exact: true }).fill(codeOf(secret));
  await button(dialog, 'Turn on').click();
  await button(dialog, 'I have saved these codes').click();
}

before(async () => {
  await server.start();
  browser = await Browser.open(server.url);
  const token = server.setupLink().split('#').at(-1);
  key = (await post('/setup', { ...ADMIN, token, organisation: 'Lighthouse' })).access_token;
  await post('/people', { ...SAM, role: 'interviewer' });
});

after(async () => {
  await browser?.close();
  await server.remove();
});

step('a form keeps its text while its owner signs in again', async () => {
  const page = await open(ADMIN, '/privacy');
  await page.getByLabel('Email signature').fill('Lighthouse, Harbour Road 1');
  assert.deepEqual(await lasting(page), [false, false]);

  // The session ends as the form is sent. Any earlier, another request could lock the page first.
  await page.route('**/api/v1/**', async (route) => {
    if (route.request().method() === 'PUT') await page.context().clearCookies();
    await route.continue();
  });
  const save = page.locator('form', { hasText: 'Email signature' }).locator('[type=submit]');
  await save.click();
  await heading(page, 'Your session has ended').waitFor();
  await page.unrouteAll({ behavior: 'wait' });
  await browser.look(page, 'session-ended');

  const opening = page.context().waitForEvent('page');
  await page.getByRole('link', { name: 'Sign in in a new tab' }).click();
  const tab = await opening;
  await tab.getByLabel('Keep me signed in').check();
  await page.route('**/v1/me', (route) => route.abort());
  await signIn(tab, ADMIN);
  await button(tab, 'Account menu for Amara Osei').waitFor();
  const retry = button(page.getByRole('dialog'), 'Try again');
  await retry.waitFor();
  await page.unroute('**/v1/me');
  await retry.click();
  await heading(page, 'Your session has ended').waitFor({ state: 'detached' });
  assert.deepEqual(await lasting(page), [true, true]);

  const saving = page.waitForResponse((response) => response.request().method() === 'PUT');
  await save.click();
  assert.equal((await (await saving).json()).email_signature, 'Lighthouse, Harbour Road 1');

  // Another person's sign-in closes the page, which would otherwise save under their name.
  await page.getByLabel('Email signature').fill('Not saved yet');
  await page.context().clearCookies();
  await tab.goto(`${server.url}/signin`);
  await signIn(tab, SAM);
  await button(page, 'Account menu for Sam Reyes').waitFor();
  assert.equal(new URL(page.url()).pathname, '/');
});

step('signing out asks before it deletes an answer, and clears every tab', async () => {
  const room = await browser.person();
  await room.goto(`${server.url}/rooms/${await startPractice(key)}`);
  await room.getByText('No account? Open the link in your invitation again.').waitFor();
  await signIn(room, ADMIN);
  await room.locator('textarea').fill('I led the night shift');

  const page = await room.context().newPage();
  await page.goto(`${server.url}/account`);
  async function signOut(choice) {
    await button(page, 'Account menu for Amara Osei').click();
    await button(page, 'Sign out').click();
    await button(page.getByRole('dialog'), choice).click();
  }
  const stored = () => room.evaluate(() => JSON.stringify([localStorage, sessionStorage]));
  await signOut('Cancel');
  assert.match(await stored(), /night shift/);

  await page.route('**/auth/logout', (route) => route.abort());
  await signOut('Sign out');
  await page.getByText('You may still be signed in.').first().waitFor();
  await page.unroute('**/auth/logout');

  await signOut('Sign out');
  await heading(room, 'Sign in').waitFor();
  await room.waitForFunction(() => localStorage.length + sessionStorage.length === 0);
  await browser.look(room, 'session-sign-in');
});

step('an admin requires a second factor, and staff are led to set it up', async () => {
  const { access_token } = await post('/auth/login', { email: SAM.email, password });
  const id = await startPractice(access_token);
  const admin = await open(ADMIN, '/people');
  async function requireFactor() {
    await button(admin, 'Sign-in rules').click();
    await admin.getByLabel('Staff sign in with').selectOption('second_factor');
    await button(admin, 'Save rules').click();
  }
  await requireFactor();
  await admin.getByText('First turn on your own').first().waitFor();
  await browser.look(admin, 'session-rules');

  await admin.goto(`${server.url}/account`);
  await admin.getByRole('button', { name: 'Set up' }).click();
  await setUpFactor(admin);
  await admin.goto(`${server.url}/people`);
  await requireFactor();
  await admin.getByText('Sign-in rules saved.').first().waitFor();

  const sam = await open(SAM, '/account');
  await button(sam, 'Set up now').click();
  await setUpFactor(sam);
  await sam.getByText('this browser').waitFor();
  await sam.goto(`${server.url}/rooms/${id}`);
  await sam.locator('textarea').waitFor();

  await admin.getByRole('button', { name: /for Sam Reyes/ }).click();
  await admin.getByText('Remove second factor').click();
  await button(admin, 'Remove').click();
  await admin.getByText('is off for Sam Reyes').first().waitFor();
  await sam.getByText('You have been signed out.').first().waitFor();

  const again = await open(SAM, '/account');
  await heading(again, 'Set up two-factor authentication').waitFor();
  await browser.look(again, 'session-factor');
});
