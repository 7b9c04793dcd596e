// A phone or on-site round on one page: its clicks, its notes, and who may decide there.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { request } from './call.mjs';
import { button, heading, link, PASSWORD, see } from './hiring.mjs';
import { MailServer } from './mail-server.mjs';
import { start } from './room-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

// The two rounds get two each.
const QUESTIONS = ['Why are you interested in this job?', 'Which of your experience fits it best?', 'When could you start?', 'How do you settle a new child in?'];
const ANSWER = { question: 'Which age group do you prefer?', answer: 'Two-year-olds, outdoors if possible' };
const NOTE = 'Wants more outdoor work, and came to the open day.';
const CLICKS_MAX = 5;
const mail = new MailServer();
const pages = {};
let server, browser, token, page, position;

const api = (method, path, body) => request(server.url, method, path, body, token);
const stateOf = async (id) => (await api('GET', `/interviews/${id}`)).state;
const note = (tab, n = 0) => tab.getByLabel(new RegExp(`^${n + 1}\\. `));
const rate = (tab) => tab.getByRole('radio', { name: /^4: / }).click();
const saving = (tab, state) => tab.locator(`[data-saving="${state}"]`).waitFor();

async function signIn(name) {
  const tab = (pages[name] = await browser.person());
  await tab.goto(`${server.url}/signin`);
  await tab.getByLabel('Email').fill(`${name}@example.org`);
  await tab.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(tab, 'Sign in').click();
  await heading(tab, 'Today').waitFor();
  return tab;
}

async function openPosition(maya, ivan) {
  const anchors = ['No link to the job', 'Little', 'Some', 'Has done similar work', 'Has led such work'];
  const competencies = [{ id: 'fit', name: 'Fit for the role', about: 'Experience and motives', anchors }];
  const questions = QUESTIONS.map((text, n) => ({ id: `q${n}`, text, competency: 'fit' }));
  const title = 'Nursery teacher';
  await api('POST', '/kits', { id: 'ours', title, role: title, competencies, questions });

  const rounds = [
    { id: 'call', title: 'Phone screen', minutes: 20, format: 'phone', interviewers: [maya] },
    { id: 'visit', title: 'Visit', minutes: 45, format: 'on_site', address: '4 Quay Street', interviewers: [maya, ivan] },
  ];
  position = (await api('POST', '/positions', { title, kit_id: 'ours', rounds })).id;
  const form = { enabled: true, description: 'Join our team.', questions: [{ text: ANSWER.question, kind: 'text' }] };
  await api('PUT', `/positions/${position}/application-page`, form);
}

// Applies, and returns the id of an interview that starts in so many minutes.
async function schedule(name, round, minutes) {
  const email = `${name.split(' ')[0].toLowerCase()}@example.org`;
  await api('POST', '/applications', { position_id: position, name, email });
  const body = new FormData();
  body.append('token', /http\S+#(\S+)/.exec((await mail.read(email, /Complete your application/)).plain)[1]);
  body.append('phone', '+44 20 7946 0123');
  body.append('answers', JSON.stringify([ANSWER]));
  body.append('file', new File([`${name}\nRoom leader at Willow Lane Nursery since 2022.`], 'cv.txt'));
  const response = await fetch(`${server.url}/api/v1/applications/confirm`, { method: 'POST', body });
  assert.ok(response.ok, await response.text());

  const { people } = await api('GET', `/positions/${position}`);
  const candidate = people.find((one) => one.email === email).person_id;
  const starts_at = new Date(Date.now() + minutes * 60_000).toISOString();
  const appointment = { candidate, round, starts_at, time_zone: 'Etc/UTC' };
  return (await api('POST', `/positions/${position}/interviews`, appointment)).interview_id;
}

before(async () => {
  await mail.start();
  server = new Server({
    GREENROOM_MAIL_HOST: '127.0.0.1',
    GREENROOM_MAIL_PORT: mail.port,
    GREENROOM_MAIL_SECURITY: 'none',
    GREENROOM_MAIL_FROM: 'jobs@example.org',
  });
  await server.start();

  const account = (name) => ({ display_name: name, email: `${name.toLowerCase()}@example.org`, password: PASSWORD });
  const setup = { token: server.setupLink().split('#')[1], organisation: 'Forest Nursery', purpose: 'hiring' };
  const maya = await api('POST', '/setup', { ...setup, ...account('Maya') });
  token = maya.access_token;
  const ivan = await api('POST', '/people', { ...account('Ivan'), role: 'interviewer' });
  await openPosition(maya.person.id, ivan.id);

  browser = await Browser.open(server.url);
  page = await signIn('maya');
});

after(async () => {
  mail.stop();
  await browser?.close();
  await server.remove();
});

step('five clicks lead from Today to the next round, and the report claims no transcript', async () => {
  const id = await schedule('Dana Okoro', 'call', 5);
  await page.reload();
  await page.evaluate(() => {
    window.clicks = 0;
    addEventListener('pointerdown', () => (window.clicks += 1), true);
  });

  await link(page, /^Open interview/).click();
  await page.getByText(/Room leader at Willow Lane/).waitFor();
  await page.getByText(ANSWER.answer).waitFor();
  await page.locator('a[href="tel:+442079460123"]').waitFor();
  await note(page).click();
  await page.keyboard.insertText(NOTE);
  await page.keyboard.press('Tab');
  await page.keyboard.insertText('Leads a room.');
  await rate(page);
  await see(browser, page, 'phone-round', { dark: true });
  await button(page, 'Move to Visit').click();
  await link(page, 'Schedule the next round').waitFor();
  await see(browser, page, 'phone-round-decided');
  await link(page, 'Schedule the next round').click();
  await page.getByRole('dialog', { name: /Schedule/ }).waitFor();
  assert.ok((await page.evaluate(() => window.clicks)) <= CLICKS_MAX);

  const card = await api('GET', `/interviews/${id}/scorecards/me`);
  assert.deepEqual([card.recommendation, card.ratings[0].evidence], ['yes', `${NOTE}\nLeads a room.`]);
  assert.equal(await stateOf(id), 'finished');
  await page.goto(`${server.url}/rooms/${id}`);
  await link(page, 'Schedule the next round').waitFor();

  await page.goto(`${server.url}/reports/${id}`);
  await page.getByText('This report has no transcribed answers under a question.').waitFor();
  const report = await page.request.get(`${server.url}/api/v1/interviews/${id}/export?format=html`);
  assert.ok(report.ok());
  assert.doesNotMatch(await report.text(), /Not found in the transcript/);
  await link(page, 'Open the debrief').first().click();
  await button(page, 'Fit for the role').click();
  await page.getByRole('table').getByText(NOTE).waitFor();
  assert.equal(await page.getByText('Not found in the transcript').count(), 0);
  await page.goto(`${server.url}/answers/${position}`);
  await page.getByText('This interview has no transcript.').waitFor();
});

step('notes outlive an outage, a reload, a second tab and a missed call, which holds nothing', async () => {
  const id = await schedule('Omar Haddad', 'call', -30);
  const url = `${server.url}/rooms/${id}`;
  await page.goto(url);
  const second = await page.context().newPage();
  await second.goto(url);
  await note(second).waitFor();

  await page.route('**/notebook/*', (route) => route.abort());
  await note(page).fill(NOTE);
  await rate(page);
  await button(page, 'Reject').click();
  await page.getByText(/^Your latest changes have not been saved yet/).waitFor();
  await note(second).fill('From the other tab.');
  await saving(second, 'saved');
  await second.close();
  await page.reload();
  await page.unroute('**/notebook/*');

  await button(page, 'No answer').click();
  await page.getByText(/^No answer \(/).waitFor();
  await page.goto(server.url);
  await link(page, /^Try again/).click();
  assert.equal(await stateOf(id), 'scheduled');
  const stored = JSON.stringify(await api('GET', `/interviews/${id}/notebook`));
  for (const text of [NOTE, 'From the other tab.']) assert.ok(stored.includes(text), text);

  await page.route('**/held', (route) => route.abort());
  await page.route('**/decision', (route) => (route.request().method() === 'POST' ? route.abort() : route.continue()));
  await button(page, 'Reject').click();
  await page.getByText(/^Your scorecard is submitted, but/).waitFor();
  await page.unrouteAll();
  await button(page, 'Try again').click();
  await page.getByRole('dialog').getByLabel('Subject').waitFor();
  const { items } = await api('GET', `/interviews/${id}/decision`);
  assert.deepEqual(items.map(({ outcome }) => outcome), ['decline']);
});

step('a decision needs evidence, a confirmation a day early, and a reason against a No', async () => {
  const id = await schedule('Lena Novak', 'call', 24 * 60);
  await page.goto(`${server.url}/rooms/${id}`);
  await rate(page);
  await page.getByLabel('No', { exact: true }).check();
  await button(page, 'Move to Visit').click();
  await page.getByLabel(/^Evidence for/).fill('Has not led a room.');
  await button(page, 'Move to Visit').click();
  await page.getByText(/Submitting marks it as held/).waitFor();
  assert.equal(await stateOf(id), 'scheduled');

  await button(page, 'Submit').click();
  await page.getByLabel('Reason', { exact: true }).fill('Worth a second opinion.');
  await button(page, 'Record decision').click();
  await link(page, 'Schedule the next round').waitFor();
});

step('a panel rates blind, and one member’s scorecard leaves the other writing', async () => {
  const url = `${server.url}/rooms/${await schedule('Ruth Adler', 'visit', -5)}`;
  const ivan = await signIn('ivan');
  for (const tab of [page, ivan]) await tab.goto(url);
  await note(page).fill('Begun before');
  await note(ivan).fill(NOTE);
  await rate(ivan);
  await ivan.getByLabel('Yes', { exact: true }).check();
  await ivan.getByText(/Room leader at Willow Lane/).waitFor();
  assert.equal(await ivan.getByText(ANSWER.answer).count(), 0);
  await see(browser, ivan, 'on-site-round');
  await button(ivan, 'Submit scorecard').click();

  await button(page, 'No-show').waitFor({ state: 'detached' });
  await note(page, 1).fill('Ended after');
  await saving(page, 'saved');
  await page.reload();
  await rate(page);
  await page.getByLabel('No', { exact: true }).check();
  assert.equal(await page.getByText(NOTE).or(button(page, 'Reject')).count(), 0);
  await button(page, 'Submit scorecard').click();
  await page.getByText('Begun before Ended after').waitFor();
});

step('a passed visit is a question, and an absent interviewer owes no scorecard', async () => {
  const id = await schedule('Uma Shah', 'visit', -50);
  await page.goto(server.url);
  await button(page, 'No-show: Uma Shah').click();
  await button(page, 'Undo').click();
  await button(page, 'It took place: Uma Shah').click();
  await link(page, 'Complete your scorecard: Uma Shah').click();
  await button(page, 'Mark Ivan as absent').click();
  await page.getByText('Ivan did not attend.').waitFor();
  await see(browser, page, 'on-site-absent');

  await button(page, 'It did not take place').click();
  await button(page.getByRole('dialog'), 'It did not take place').click();
  await page.getByText('Did it take place?').waitFor();
  assert.equal(await stateOf(id), 'scheduled');
});

step('the room is in the menu, where a visitor agrees to transcription', async () => {
  await page.goto(`${server.url}/rooms/${await schedule('Sam Reyes', 'visit', 10)}`);
  await note(page).fill(NOTE);
  await button(page, 'More actions').click();
  await page.getByText('Transcription, call and code pad').click();
  await button(page, 'Open guide and scorecard').click();
  await start(page);

  const sam = (pages.sam = await browser.person());
  await sam.goto(/http\S+\/invite#\S+/.exec((await mail.read('sam@example.org', /Visit/)).plain)[0]);
  await sam.getByLabel('Transcribe what I say').check();
  await page.getByRole('tab', { name: 'Transcript' }).click();
  await page.getByText(/^Sam Reyes has agreed/).filter({ visible: true }).waitFor();
  await page.goBack();
  await link(page, 'Back to the interview').waitFor();
  await page.locator(`[data-text="${NOTE}"]`).waitFor();
});
