// The feedback on an answer and the report of a practice. The test server has no content model, so
// the grades are put into its responses.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Browser } from './browser.mjs';
import { Server } from './server.mjs';

const LOGIN = { email: 'amara@example.org', password: 'a quiet river at dawn' };
const GOOD = 'I listened to her 🙂 and said that I was sorry.';
const RISKY = 'I would just reset it for them.';
const ANSWER = `${GOOD} ${RISKY} Then I called the warehouse and found the parcel.`;
const WARNING = 'Check who is calling before you change an account.';
const GERMAN =
  'Eine Kundin war sehr verärgert, weil ihre Bestellung nicht angekommen war. Ich habe ihr ' +
  'zugehört, mich entschuldigt und dann das Lager angerufen, um das Paket zu finden.';
const AD = 'Warehouse supervisor\n\nRequirements\n- 3 years of experience in stock control';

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

async function openReport(id, text) {
  const { questions } = await call(`/interviews/${id}/start`, {});
  const { question_id } = questions[0];
  if (text) await call(`/interviews/${id}/answers`, { question_id, text });
  await call(`/interviews/${id}/finish`, {});
  await page.goto(`${server.url}/reports/${id}`);
}

function grade(review, pending) {
  const [answer] = review.answers;
  if (!answer) return review;
  const to = Array.from(GOOD).length;
  const next = { kind: 'red_flag', text: WARNING, from: to + 1, to: to + 1 + RISKY.length };
  Object.assign(answer.points[0], { status: 'confirmed', from: 0, to });
  Object.assign(answer, { pending, method: 'model', confirmed: 1 });
  answer.feedback = { band: 'rethink', praise: { text: 'You let her explain.' }, next };
  return {
    ...review,
    pending: Number(pending),
    totals: { confirmed: 1, claimed: 0, points: answer.points.length },
    previous: { confirmed: 0, claimed: 0, points: answer.points.length },
    work_on: [{ kind: 'red_flag', text: WARNING, detail: '', answer_id: answer.answer_id }],
    weakest: answer.answer_id,
  };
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
  await page.waitForURL('**/account');
});

after(async () => {
  await browser?.close();
  await server.remove();
});

test('a checked answer shows its grade and warning, and the report offers a retry', async () => {
  const practice = await call('/interviews', { kind: 'practice', kit_id: 'customer-support' });
  const question = practice.questions[0].text;
  let pending = true;
  await page.route(`**/${practice.id}/review`, async (route) => {
    const review = await call(`/interviews/${practice.id}/review`);
    await route.fulfill({ json: grade(review, pending) });
  });
  await page.goto(`${server.url}/rooms/${practice.id}`);
  await button('Start').click();
  await page.getByRole('textbox', { name: 'Your answer' }).fill(ANSWER);
  await button('Done').click();
  await page.getByRole('progressbar', { name: 'Checking your answer' }).waitFor();
  assert.equal(await page.locator('[data-band], [data-next], mark').count(), 0);

  pending = false;
  await page.getByText(/1 of \d key points confirmed/).waitFor();
  await page.getByText('Needs a rethink').waitFor();
  await page.locator('[data-next="red_flag"]').getByText(WARNING).waitFor();
  assert.deepEqual(await page.locator('mark.good').allTextContents(), [GOOD]);
  assert.deepEqual(await page.locator('mark.warning').allTextContents(), [RISKY]);
  assert.equal(await page.locator('[data-score], [data-key-points] button').count(), 0);
  await browser.look(page, 'review-warning');
  await page.getByRole('tab', { name: 'Your answer' }).press('ArrowRight');
  await page.getByRole('tabpanel', { name: 'Example answer' }).waitFor();

  await button('Finish').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Finish' }).click();
  await page.locator('[data-totals]').waitFor();
  await page.getByText('1 more than last time').waitFor();
  await browser.look(page, 'review-report');
  await page.getByRole('button', { name: WARNING }).click();
  await page.locator('article mark.warning').waitFor();
  await browser.look(page, 'review-report-open');
  await button('Retry your weakest answer').click();
  await page.getByText('Question 1 of 1', { exact: true }).waitFor();
  await page.getByRole('heading', { name: question }).waitFor();
});

test('a practice for a job ad is repeated with that ad', async () => {
  const ad = await call('/me/job-ads', { text: AD });
  const { interview_id } = await call(`/me/job-ads/${ad.id}/practices`, {});
  await openReport(interview_id, '');
  await button('Practise again').click();
  await page.waitForURL('**/rooms/*');
  const id = page.url().split('/').at(-1);
  assert.equal((await call(`/interviews/${id}/job`)).job_ad_id, ad.id);
});

test('the owner can have a report checked, and another language gets no scores', async () => {
  const { id } = await call('/interviews', { kind: 'practice', kit_id: 'customer-support' });
  const review = () => call(`/interviews/${id}/review`);
  await page.route(`**/${id}/review`, async (route) => {
    await route.fulfill({ json: { ...(await review()), can_check: true } });
  });
  await page.route(`**/${id}/check`, async (route) => {
    await route.fulfill({ status: 202, json: grade(await review(), false) });
  });
  await openReport(id, GERMAN);
  await page.locator('article summary').first().click();
  await page.locator('[data-next="language"]').waitFor();
  await page.locator('[data-key-points]').waitFor();
  await page.getByRole('heading', { name: 'Example answer' }).waitFor();
  assert.equal(await page.getByText('How this was scored').count(), 0);
  await button('Check my answers').click();
  await page.locator('[data-totals]').waitFor();
});

test('a practice without answers says so, and can be repeated', async () => {
  const { id } = await call('/interviews', { kind: 'practice', questions: ['Why us?'] });
  await openReport(id, '');
  await page.getByText('No question was answered').waitFor();
  await button('Practise again').click();
  await page.getByRole('heading', { name: 'Why us?' }).waitFor();
  assert.deepEqual(browser.trouble, []);
});

test('reports of live interviews and imported practices need no review', async () => {
  const { id } = await call('/interviews', { kind: 'practice', questions: ['Why us?'] });
  await openReport(id, ANSWER);
  await page.locator('[data-practice-report]').waitFor();
  const report = await call(`/interviews/${id}/report`);
  const showWith = async (changes) => {
    const json = { ...report, ...changes };
    await page.route(`**/${id}/report`, (route) => route.fulfill({ json }), { times: 1 });
    await page.reload();
  };
  await showWith({ kind: 'live' });
  await page.getByText('Measurements', { exact: true }).click();
  await page.getByRole('region', { name: 'Delivery' }).waitFor();
  await page.locator('summary', { hasText: 'Why us?' }).click();
  await page.getByText(ANSWER).waitFor();
  assert.equal(await page.locator('[data-score]').count(), 0);
  await showWith({ answers: [], calibration: { ...report.calibration, version: 'seed-v1' } });
  await page.getByRole('heading', { name: 'Results from the previous system' }).waitFor();
  assert.equal(await page.locator('[data-practice-report]').count(), 0);
  assert.deepEqual(browser.trouble, []);
});
