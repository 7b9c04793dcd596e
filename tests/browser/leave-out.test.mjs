// Findings in an answer. The test server has no content model, so it finds an insult by itself,
// and personal remarks and their dismissal are put into its responses.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const LOGIN = { email: 'amara@example.org', password: 'a quiet river at dawn' };
const REMARK = 'I’m 38 and a single parent.';
const REST = 'I spent seven years on the front desk of a vet clinic, and started reminder calls.';
const QUESTION = 'You need not share your age and your family life.';

const server = new Server();
let browser;
let page;
let key;

const button = (name) => page.getByRole('button', { name, exact: true });

async function call(path, body) {
  const headers = { 'Content-Type': 'application/json' };
  if (key) headers.Authorization = `Bearer ${key}`;
  const init = { method: body ? 'POST' : 'GET', headers, body: JSON.stringify(body) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

async function review(id, isKept) {
  const found = await call(`/interviews/${id}/review`);
  const [answer] = found.answers;
  if (!answer) return found;

  const remark = (about) => ({ about, id: 'leave-out', from: 0, to: REMARK.length });
  const next = { kind: 'point', point: 0, text: 'An interviewer might ask next: Why this job?' };
  answer.method = 'model';
  answer.feedback = { band: 'good', praise: null, next };
  answer.feedback.leave_out = isKept ? [] : [remark('age'), remark('family')];
  answer.feedback.dismissed = isKept ? [{ id: 'leave-out', title: 'the suggestion' }] : [];
  return found;
}

before(async () => {
  await server.start();
  browser = await Browser.open(server.url);
  const token = server.setupLink().split('#').at(-1);
  const admin = { token, organisation: 'Lighthouse', display_name: 'Amara Osei', ...LOGIN };
  key = (await call('/setup', admin)).access_token;
  page = await browser.person();
  await page.goto(`${server.url}/signin?next=/account`);
  await page.getByLabel('Email').fill(LOGIN.email);
  await page.getByLabel('Password', { exact: true }).fill(LOGIN.password);
  await button('Sign in').click();
  await page.waitForURL(`${server.url}/account`);
});

after(async () => {
  await browser?.close();
  await server.remove();
});

step('a personal remark can be kept, or left out of the next attempt', async () => {
  const { id } = await call('/interviews', { kind: 'practice', kit_id: 'common-questions' });
  let isKept = false;
  await page.route(`**/${id}/review`, async (route) => {
    await route.fulfill({ json: await review(id, isKept) });
  });
  await page.route('**/dismissals/leave-out', async (route) => {
    isKept = route.request().method() === 'PUT';
    await route.fulfill({ json: await review(id, isKept) });
  });
  await page.goto(`${server.url}/rooms/${id}`);
  await button('Start').click();
  const box = page.getByRole('textbox', { name: 'Your answer' });
  await box.fill(`${REMARK} ${REST}`);
  await button('Done').click();

  await page.locator('[data-leave-out]').getByText(QUESTION).waitFor();
  assert.deepEqual(await page.locator('mark.advised').allTextContents(), [REMARK]);
  assert.equal(await page.locator('[data-next]').count(), 0, 'it is the one next step');
  await browser.look(page, 'leave-out');

  await button('I want to say it').click();
  await page.locator('[data-next="point"]').waitFor();
  assert.equal(await page.locator('[data-leave-out], mark.advised').count(), 0);
  await page.locator('button:focus').getByText('Undo').waitFor();

  await page.reload();
  await page.getByText('You chose to keep the personal details.').waitFor();
  await button('I disagree').click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('checkbox').first().waitFor();
  assert.equal(await dialog.getByRole('checkbox', { checked: true }).count(), 0, 'no objection');
  await button('Cancel').click();
  await button('Undo').click();

  await button('Edit without this sentence').click();
  assert.equal(await box.inputValue(), REST);
});

step('a sentence that could sound like blame is quoted, and its card dismisses it', async () => {
  const insult = 'My manager was an idiot';
  const { id } = await call('/interviews', { kind: 'practice', kit_id: 'common-questions' });
  await page.goto(`${server.url}/rooms/${id}`);
  await button('Start').click();
  await page.getByRole('textbox', { name: 'Your answer' }).fill(`${REST} ${insult}.`);
  await button('Done').click();

  const card = page.locator('[data-leave-out="blame"]');
  await card.getByText(insult).waitFor();
  assert.equal(await page.locator('[data-next]').count(), 0, 'it is the one next step');
  await browser.look(page, 'blame');

  await button('It is fine as it is').click();
  await page.locator('[data-next]').waitFor();
  assert.equal(await card.count(), 0);
  await page.locator('button:focus').getByText('Undo').waitFor();
  await page.keyboard.press('Enter');
  await card.waitFor();
});
