// Interviews held on site, which nobody started: their scorecards with notes and ticks, and the
// debrief with notes, chat and code.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser, resize } from './browser.mjs';
import { button, link, PASSWORD, see, submitScorecard } from './hiring.mjs';
import { candidateRow, openCandidate } from './pipeline-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const LAPTOP = { width: 1366, height: 768 };
const NOTE = 'Rolled back before looking for the cause. Knew the share of failed orders.';
const COLLEAGUE_NOTE = 'Vague about who was affected.';
const SHARED_NOTE = 'Running late, please begin.';
const CODE = 'def total(prices):\n    return sum(prices)\n';

const server = new Server();
const pages = {};
const tokens = {};
const interviews = {};
let browser;
let position;
let path;

async function call(who, method, to, body) {
  const headers = { 'Content-Type': 'application/json' };
  if (who) headers.Authorization = `Bearer ${tokens[who]}`;
  const init = { method, headers, ...(body ? { body: JSON.stringify(body) } : {}) };
  const response = await fetch(`${server.url}/api/v1${to}`, init);
  assert.ok(response.ok, `${method} ${to}: ${response.status} ${await response.clone().text()}`);
  return response.json();
}

async function signedIn(who, to) {
  const page = (pages[who] = await browser.person());
  await page.goto(`${server.url}/signin?next=${to}`);
  await page.getByLabel('Email').fill(`${who}@example.org`);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
  return page;
}

before(async () => {
  browser = await Browser.open(await server.start());
  const account = (who, display_name) => {
    return { email: `${who}@example.org`, display_name, password: PASSWORD };
  };
  const setup = { token: server.setupLink().split('#').at(-1), organisation: 'Lighthouse' };
  const admin = await call(null, 'POST', '/setup', { ...setup, ...account('amara', 'Amara Osei') });
  tokens.amara = admin.access_token;
  const interviewers = [];
  for (const [who, name] of Object.entries({ ilse: 'Ilse Brandt', mei: 'Mei Chen' })) {
    const person = { ...account(who, name), role: 'interviewer' };
    interviewers.push((await call('amara', 'POST', '/people', person)).id);
    const login = { email: person.email, password: PASSWORD };
    tokens[who] = (await call(null, 'POST', '/auth/login', login)).access_token;
  }
  const rounds = [{ id: 'one', title: 'On site', minutes: 45, interviewers }];
  const opening = { title: 'Backend engineer', kit_id: 'backend-engineer', rounds };
  position = `/positions/${(await call('amara', 'POST', '/positions', opening)).id}`;
  const starts_at = new Date(Date.now() - 86_400_000).toISOString();
  for (const name of ['Ada', 'Bo', 'Cy']) {
    const person = { email: `${name}@example.org`, name: `${name} Testwell` };
    await call('amara', 'POST', `${position}/candidates`, { candidates: [person] });
  }
  for (const { person_id, display_name } of (await call('amara', 'GET', position)).people) {
    const body = { candidate: person_id, round: 'one', starts_at, minutes: 45, time_zone: 'UTC' };
    const made = await call('amara', 'POST', `${position}/interviews`, body);
    interviews[display_name] = made.interview_id;
  }
  path = `/interviews/${interviews['Ada Testwell']}`;
});

after(async () => {
  await browser?.close();
  await server.remove();
});

step('Today asks about a passed interview, whose scorecard fits a laptop, with notes beside each rating', async () => {
  const { questions } = await call('mei', 'GET', path);
  const entry = { text: COLLEAGUE_NOTE, ticks: [0], base_revision: 0 };
  await call('mei', 'PUT', `${path}/notebook/${questions[0].question_id}`, entry);
  const shared = { text: SHARED_NOTE, shared: true, base_revision: 0 };
  await call('mei', 'PUT', `${path}/notebook/general`, shared);
  await call('mei', 'POST', `${path}/messages`, { text: 'We are in room 2.' });
  await call('mei', 'PUT', `${path}/pad`, { text: CODE, language: 'python', base_version: 0 });

  const ilse = await signedIn('ilse', '/');
  await button(ilse, 'It took place: Ada Testwell').waitFor();
  await ilse.goto(`${server.url}/scorecards/${interviews['Ada Testwell']}`);
  await ilse.getByText('Did it take place?').waitFor();
  await resize(ilse, LAPTOP);
  const rows = ilse.locator('[data-competency]');
  await rows.first().waitFor();
  assert.equal(await rows.count(), 4);
  for (const row of await rows.all()) {
    await row.getByLabel(/^Your notes on/).first().fill(NOTE);
    const more = row.getByRole('button', { name: /not ticked$/ });
    const isLong = (await more.count()) > 0;
    if (isLong) await more.click();
    for (const n of [0, 1]) await row.getByRole('checkbox').nth(n).check();
    assert.doesNotMatch(await row.getByRole('group').innerText(), /\b(I|my)\b/);
    if (isLong) await button(row, 'Show fewer').click();
    await row.getByRole('radio', { name: /^4/ }).check();
    await row.getByLabel(/^Evidence for/).fill('Restored the service first.');
  }
  await ilse.locator('[data-saving="saved"]').waitFor();
  await ilse.reload();
  await rows.last().getByRole('checkbox', { checked: true }).nth(1).waitFor();
  assert.equal(await rows.last().getByLabel(/^Your notes on/).first().inputValue(), NOTE);
  const height = await ilse.evaluate(() => document.documentElement.scrollHeight);
  console.log(`The scorecard is ${height} pixels tall.`);
  assert.ok(height <= 1.1 * LAPTOP.height, `the scorecard is ${height} pixels tall`);
  await see(browser, ilse, 'card-notes', { dark: true });
});

step('a note that cannot be saved says so, and holds back the scorecard', async () => {
  const { ilse } = pages;
  const row = ilse.locator('[data-competency]').first();
  await row.getByLabel(/^Evidence for/).clear();
  await row.getByRole('button', { name: /^Use my notes/ }).click();
  assert.match(await row.getByLabel(/^Evidence for/).inputValue(), /^Rolled back.*\n.+; .+$/);
  await button(ilse, 'More actions').click();
  await button(ilse, 'Add a private note').click();
  await ilse.getByLabel('Private note').fill('For my eyes only');
  await ilse.getByLabel('Yes', { exact: true }).check();

  await ilse.route('**/notebook/*', (route) => route.abort());
  await ilse.getByLabel('Other notes').fill('Asked about on-call.');
  await button(ilse, 'Submit scorecard').click();
  await ilse.getByText('This also marks the interview as held.').waitFor();
  await button(ilse, 'Submit').click();
  await ilse.getByRole('alert').getByText('have not been saved yet').waitFor();
  await button(ilse, 'Continue editing').click();
  await ilse.getByText('Still trying to save').waitFor();
  await ilse.unrouteAll();
});

step('a colleague’s notes are hidden until the reader submits, unless shared', async () => {
  const { ilse } = pages;
  await button(ilse, 'Code, notes and chat').click();
  await ilse.getByRole('radio', { name: 'Notes' }).check();
  await ilse.getByText(SHARED_NOTE).waitFor();
  assert.equal(await ilse.getByText(COLLEAGUE_NOTE).count(), 0);
  await submitScorecard(ilse);
  await ilse.getByText(COLLEAGUE_NOTE).waitFor();
  assert.equal((await call('ilse', 'GET', path)).state, 'finished');

  await button(ilse, 'Add an amendment').click();
  await ilse.getByRole('radio', { name: /^3/ }).first().check();
  await ilse.getByLabel('Reason for the amendment').fill('Mei is right about the users.');
  await ilse.reload();
  assert.match(await ilse.getByLabel('Reason for the amendment').inputValue(), /^Mei is right/);
  assert.ok(await ilse.getByRole('radio', { name: /^3/ }).first().isChecked());
  await button(ilse, 'Save amendment').click();
  await ilse.getByRole('heading', { name: 'As submitted' }).waitFor();
});

step('the debrief has the notes, ticks, chat and code, and the report has the code', async () => {
  const { ilse } = pages;
  await link(ilse, 'Go to the debrief').click();
  await ilse.getByRole('heading', { name: 'Ratings' }).waitFor();
  await ilse.getByRole('tab', { name: 'Notes and transcript' }).click();
  const notes = ilse.getByRole('region', { name: 'Notes', exact: true });
  for (const text of [COLLEAGUE_NOTE, 'Asked about on-call.', 'Ilse Brandt and Mei Chen']) {
    await notes.getByText(text).waitFor();
  }
  await see(browser, ilse, 'debrief-notes');
  await ilse.getByRole('radio', { name: 'Chat' }).check();
  await ilse.getByText('We are in room 2.').waitFor();
  await ilse.getByRole('radio', { name: 'Code' }).check();
  await ilse.getByText('return sum(prices)').waitFor();
  await ilse.goto(`${server.url}/reports/${interviews['Ada Testwell']}`);
  await ilse.getByText('return sum(prices)').waitFor();
});

step('a manager marks interviews as held in the pipeline and on a candidate’s page', async () => {
  const amara = await signedIn('amara', position);
  const row = candidateRow(amara, 'Bo Testwell');
  await row.getByText('Time passed').waitFor();
  await openCandidate(amara, 'Bo Testwell');
  await button(amara, 'It took place').click();
  await candidateRow(amara, 'Bo Testwell', 'awaiting_scorecards').waitFor();
  const { people } = await call('amara', 'GET', position);
  await amara.goto(`${server.url}/candidates/${people.at(-1).person_id}`);
  await amara.getByRole('heading', { name: 'Cy Testwell', level: 1 }).waitFor();
  await button(amara, 'It took place').click();
  await amara.getByText('0 of 2 scorecards').waitFor();

  const { ilse } = pages;
  await ilse.goto(`${server.url}/scorecards/${interviews['Cy Testwell']}`);
  await ilse.locator('[data-competency]').first().waitFor();
  await button(ilse, 'More actions').click();
  await button(ilse, 'I cannot rate this interview').click();
  await ilse.getByLabel('Reason', { exact: true }).fill('I was ill that day.');
  await button(ilse, 'Decline to rate').click();
  await ilse.getByRole('heading', { name: 'Rating declined' }).waitFor();
});
