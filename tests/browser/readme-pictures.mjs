// Takes the README's pictures from `greenroom demo`, after installing the speech and content models (2 GB).
// It is not part of `npm test`.
//
//   GREENROOM_BIN=../../target/release/greenroom node readme-pictures.mjs
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, test } from 'node:test';
import { Browser, resize } from './browser.mjs';
import { button, fakeDevices, inPhase, request } from './call.mjs';
import * as code from './pad-steps.mjs';
import { chooseAction, openCandidate } from './pipeline-steps.mjs';
import * as room from './room-steps.mjs';

const SCREEN = { viewport: { width: 1280, height: 720 }, deviceScaleFactor: 1.5 };
const MODEL_WAIT = { timeout: 900_000 };
const DAY_MS = 86_400_000;
// Model-written, and without an ending, so that the feedback has something to ask for.
const ANSWER =
  'Last summer a customer came to the counter very angry, because her order was two weeks late ' +
  'and she needed it for a wedding that weekend. I let her talk until she had finished. I said ' +
  'I was sorry and that I would be upset too. Then I called the warehouse and found that the ' +
  'parcel had gone to the wrong shop. A courier would have taken two more days, so I drove over ' +
  'and collected it myself that afternoon.';
const JOB_AD = {
  title: 'Customer support agent, Quayside Books',
  text:
    'Customer support agent\n\nYour tasks\n- Answer customers by phone and email\n\n' +
    'Requirements\n- Experience in customer support\n- Clear written communication',
};
const SOLUTION = `def can_spend(prices: list[int], value: int) -> bool:
    seen = set()
    for price in prices:
        if value - price in seen:
            return True
        seen.add(price)
    return False
`;

const folder = mkdtempSync(join(tmpdir(), 'greenroom-pictures-'));
const links = {};
const accounts = {};
let demo;
let browser;

async function startDemo() {
  const { GREENROOM_BIN, ...env } = process.env;
  demo = spawn(GREENROOM_BIN, ['demo'], { env, stdio: ['ignore', 'pipe', 'inherit'] });
  for await (const line of createInterface({ input: demo.stdout })) {
    const [first, second, role] = line.split(/ {2,}/);
    if (second?.startsWith('http')) links[first] = second;
    if (first.includes('@')) accounts[role] ??= { email: first, password: second };
    if (Object.keys(accounts).length === 4) return new URL(links['start page']).origin;
  }
  throw new Error('the demo ended before it printed its accounts');
}

async function apiAs(role) {
  const login = await request(browser.origin, 'POST', '/auth/login', accounts[role]);
  return (method, path, body) => request(browser.origin, method, path, body, login.access_token);
}

async function openAs(choice, address) {
  const page = await browser.person(SCREEN);
  await page.goto(links['start page']);
  await page.getByRole('button', { name: new RegExp(`^${choice}`) }).click();
  await page.waitForURL(`${browser.origin}/`);
  await page.goto(new URL(address, browser.origin).href);
  return page;
}

async function save(page, name) {
  await page.mouse.move(0, 0);
  await page.screenshot({ path: new URL(`../../docs/img/${name}.png`, import.meta.url).pathname });
  assert.deepEqual(browser.trouble, []);
}

// Opens a position with one coding round and one candidate.
async function codingPosition(api, name, email) {
  const lead = (await (await apiAs('interviewer'))('GET', '/me')).id;
  const rounds = [{ id: 'one', title: 'Technical', minutes: 45, interviewers: [lead] }];
  const opening = { title: 'Backend engineer', kit_id: 'coding', rounds };
  const path = `/positions/${(await api('POST', '/positions', opening)).id}`;
  await api('POST', `${path}/candidates`, { candidates: [{ name, email }] });
  return { path, round: { round: 'one', candidate: (await api('GET', path)).people[0].person_id } };
}

before(async () => {
  browser = await Browser.open(await startDemo(), { flags: fakeDevices(folder, 0) });
  const page = await openAs('Admin', '/operation');
  for (const [kind, name] of [
    ['content', 'large'],
    ['speech', 'Whisper'],
  ]) {
    await button(page, `Install the ${name} model`).click();
    const done = page.getByText(`The ${kind} model is installed and in use.`).first();
    await done.waitFor({ ...MODEL_WAIT, state: 'attached' });
  }
  await page.close();
});

after(async () => {
  await browser?.close();
  demo?.kill('SIGINT');
  rmSync(folder, { recursive: true });
});

test('feedback', async () => {
  const api = await apiAs('candidate');
  const body = { kind: 'practice', title: 'Customer support', kit_id: 'customer-support' };
  const { id } = await api('POST', '/interviews', body);
  await api('POST', `/interviews/${id}/start`, {});
  const page = await openAs('Job seeker', `/rooms/${id}`);
  await page.getByRole('textbox', { name: 'Your answer' }).fill(ANSWER);
  await button(page, 'Done').click();
  await page.locator('[data-band]').waitFor(MODEL_WAIT);
  // At this width the buttons end on a whole pixel. Otherwise Chromium draws a seam beside them.
  await resize(page, { width: 1282, height: 680 });
  await save(page, 'feedback');
});

test('report', async () => {
  const page = await openAs('Job seeker', links.report);
  await page.locator('[data-totals]').waitFor();
  await page.reload({ waitUntil: 'networkidle' });
  await save(page, 'report');
});

test('questions', async () => {
  const api = await apiAs('candidate');
  const interview_date = new Date(Date.now() + 6 * DAY_MS).toISOString().slice(0, 10);
  const job = await api('POST', '/me/job-ads', { ...JOB_AD, interview_date });
  // The question that the first picture answered.
  const [angry] = (await api('GET', '/me/questions?view=answered&q=wedding+parcel')).items;
  await api('PUT', `/me/job-ads/${job.id}/questions/${angry.id}`);
  const notes = 'Wedding order, wrong shop, drove over. End with what she said.';
  await api('PUT', `/me/questions/${angry.id}/notes`, { text: notes, revision: 0 });
  const page = await openAs(
    'Job seeker',
    `/questions?job=${job.id}&tab=answered&question=${angry.id}`,
  );
  await page.getByLabel('Your cue notes').waitFor();
  await page.reload({ waitUntil: 'networkidle' });
  await save(page, 'questions');
});

test('pipeline and debrief', async () => {
  const page = await openAs('Recruiter', links['position (admin)']);
  await openCandidate(page, 'Sofia Rossi');
  await page.reload({ waitUntil: 'networkidle' });
  await save(page, 'pipeline');
  await chooseAction(page, 'Open debrief');
  await button(page, 'Make the final decision').waitFor();
  await save(page, 'debrief');
});

test('scoring', async () => {
  const page = await openAs('Interviewer', '/');
  const task = page.getByRole('listitem').filter({ hasText: 'Omar Haddad' });
  await task.locator('a[href^="/scorecards/"]').first().click();
  const conversation = page.getByRole('region', { name: 'Conversation' });
  await conversation.waitFor();
  await page.getByRole('progressbar').waitFor({ ...MODEL_WAIT, state: 'detached' });
  await button(page, 'Reliability').press('Enter');
  for (let n = 0; n < 6; n += 1) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await page.locator('[data-quote]').waitFor();
  for (const key of ['Escape', 'Escape', 'Tab', 'ArrowRight', 'ArrowRight', 'ArrowRight']) {
    await page.keyboard.press(key);
  }
  await page.getByText('Saved', { exact: true }).waitFor();
  await page.reload({ waitUntil: 'networkidle' });
  await button(page, 'Reliability').click();
  await save(page, 'scoring');
});

test('booking', async () => {
  const api = await apiAs('manager');
  const { path, round } = await codingPosition(api, 'Lena Okoye', 'lena@example.org');
  const date = (days) => new Date(Date.now() + days * DAY_MS).toISOString().slice(0, 10);
  const period = { from: date(7), until: date(21) };
  const { url } = await api('POST', `${path}/booking-links`, { ...round, ...period });
  const page = await browser.person(SCREEN);
  await page.goto(url);
  await button(page, '10:30').first().click();
  await save(page, 'booking');
});

test('interview', async () => {
  const api = await apiAs('manager');
  const { path, round } = await codingPosition(api, 'Ada Marsh', 'ada@example.org');
  const time = { starts_at: new Date(Date.now() + 120_000).toISOString(), time_zone: 'UTC' };
  const id = (await api('POST', `${path}/interviews`, { ...round, ...time })).interview_id;
  const guest = await api('POST', `/interviews/${id}/members/${round.candidate}/link`, {});
  const interviewer = await openAs('Interviewer', `/rooms/${id}`);
  const candidate = await browser.person(SCREEN);
  await code.enterAsGuest(candidate, guest.invite_url);
  await room.agree(candidate);
  for (const page of [interviewer, candidate]) await room.joinCall(page);
  for (const page of [interviewer, candidate]) {
    await inPhase(page, 'connected');
    await button(page, 'Stop video').click();
  }
  await room.nextQuestion(interviewer);
  await code.shows(candidate, 'def can_spend');
  await code.write(candidate, SOLUTION);
  await code.run(candidate);
  await interviewer.getByRole('checkbox', { name: /^Keeps the prices/ }).check();
  await room.writeNote(interviewer, 'Chose a set at once, and said why.');
  await code.results(interviewer).getByText('5 of 5').waitFor();
  await save(interviewer, 'interview');
});
