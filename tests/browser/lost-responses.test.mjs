// A hire from the position to the accepted offer, behind a proxy that loses every third response to
// a write. Nothing may happen twice, and no page may report a failure.
import assert from 'node:assert/strict';
import { after, afterEach, before } from 'node:test';
import { apiOf } from './api.mjs';
import { Browser, screenshot } from './browser.mjs';
import { button, heading, link, PASSWORD, see, submitScorecard } from './hiring.mjs';
import { LossyProxy } from './lossy-proxy.mjs';
import { MailServer } from './mail-server.mjs';
import { typeTime } from './picker-steps.mjs';
import * as pipeline from './pipeline-steps.mjs';
import { endForEveryone, inLobby, join, start } from './room-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const NAME = 'Cleo Marsh';
const [CANDIDATE, RECRUITER, INTERVIEWER] = ['cleo', 'nora', 'ivan'].map((name) => `${name}@example.org`);
const UNKNOWN = 'The server did not confirm this, so it may or may not have worked.';
const file = (name, text) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });

const mail = new MailServer();
// With 2, no write gets its first response.
const proxy = new LossyProxy(Number(process.env.LOSE_EVERY ?? 3));
const alerts = new Set();
let server, browser, recruiter, interviewer, candidate, api, position, applicationPage;

const dialog = (page = recruiter) => page.getByRole('dialog');
const says = (text) => recruiter.getByText(text).first().waitFor();
const openPosition = () => recruiter.goto(`${proxy.url}${position}?view=all`);

// Notes every error message, however briefly it is shown.
async function person() {
  const page = await browser.person();
  await page.exposeFunction('noteAlert', (text) => alerts.add(text));
  await page.addInitScript(() => {
    const note = () => {
      for (const { textContent } of document.querySelectorAll('[role="alert"]')) {
        if (textContent.trim()) void window.noteAlert(textContent.trim());
      }
    };
    new MutationObserver(note).observe(document, { childList: true, subtree: true, characterData: true });
  });
  return page;
}

async function follow(page, to, subject) {
  const { html } = await mail.read(to, subject);
  await page.goto('about:blank');
  await page.setContent(html);
  await page.locator('a.button').click();
}

// Presses the button while all responses from `path` are lost, and again afterwards.
async function pressTwice(control, path, name) {
  proxy.outage = path;
  await control.click();
  await says(UNKNOWN);
  await screenshot(recruiter, `lost-${name}`);
  proxy.outage = null;
  await control.click();
  await recruiter.getByText(UNKNOWN).waitFor({ state: 'detached' });
}

before(async () => {
  await Promise.all([mail.start(), proxy.start()]);
  server = new Server({
    GREENROOM_PUBLIC_URL: proxy.url,
    GREENROOM_MAIL_HOST: '127.0.0.1',
    GREENROOM_MAIL_PORT: mail.port,
    GREENROOM_MAIL_SECURITY: 'none',
    GREENROOM_MAIL_FROM: 'jobs@example.org',
  });
  proxy.port = Number(new URL(await server.start()).port);
  browser = await Browser.open(proxy.url);
  [recruiter, interviewer, candidate] = [await person(), await person(), await person()];

  api = apiOf(recruiter, proxy.url);
  const token = server.setupLink().split('#').at(-1);
  const account = { display_name: 'Nora Adler', email: RECRUITER, password: PASSWORD };
  await api('POST', '/setup', { token, organisation: 'Harbour Clinic', ...account });
});

afterEach(() => {
  const untrue = [...alerts].filter((text) => !text.includes(UNKNOWN) || /was not|failed/.test(text));
  alerts.clear();
  assert.deepEqual(untrue, []);
});

after(async () => {
  await browser?.close();
  proxy.stop();
  await server?.remove();
  mail.stop();
});

step('an interviewer is invited, and joins', async () => {
  await recruiter.goto(`${proxy.url}/people`);
  await button(recruiter, 'Add person').click();
  await dialog().getByLabel('Name', { exact: true }).fill('Ivan Petrov');
  await dialog().getByLabel('Email', { exact: true }).fill(INTERVIEWER);
  await dialog().getByLabel('Role').selectOption('interviewer');
  await dialog().locator('.primary').click();
  await link(recruiter, 'Ivan Petrov').or(recruiter.getByRole('row', { name: 'Ivan Petrov' })).first().waitFor();

  await follow(interviewer, INTERVIEWER, /^Join Harbour Clinic/);
  await interviewer.locator('input[type="password"]').fill(PASSWORD);
  await interviewer.keyboard.press('Enter');
  await link(interviewer, 'Availability').click();
  await button(interviewer, 'Save hours').click();
  await interviewer.getByText('Saved', { exact: true }).first().waitFor();
});

step('a position is created, changed and published', async () => {
  await recruiter.goto(`${proxy.url}/positions`);
  await button(recruiter, 'New position').first().click();
  await dialog().getByLabel('Title').fill('Night nurse');
  await dialog().getByLabel('Kit').selectOption('nurse-or-carer');
  await button(dialog(), 'Create position').click();
  await heading(recruiter, 'Night nurse').waitFor();
  position = new URL(recruiter.url()).pathname;

  await pipeline.openSettings(recruiter);
  await recruiter.getByRole('checkbox', { name: 'Ivan Petrov' }).first().check();
  await recruiter.locator('[data-round]').getByRole('checkbox', { name: 'Nora Adler' }).uncheck();
  await pressTwice(button(recruiter, 'Save changes'), /\/positions\/[^/]+$/, 'settings');
  await says('Position saved.');

  await button(recruiter, 'Edit the job description').click();
  await recruiter.getByLabel('Job description').fill('Four nights a week on a ward with 18 beds.');
  await button(dialog(), 'Publish').click();
  await pipeline.giveLegalDetails(recruiter);
  applicationPage = await dialog().getByRole('textbox', { name: 'Link to the page' }).inputValue();
});

step('a candidate applies', async () => {
  await candidate.goto(applicationPage);
  await candidate.getByLabel('Full name').fill(NAME);
  await candidate.getByLabel('Email', { exact: true }).fill(CANDIDATE);
  await button(candidate, 'Continue').click();
  await candidate.getByText('Open it on the device that has your CV.').waitFor();

  await follow(candidate, CANDIDATE, /^Complete your application/);
  await candidate.locator('input[type="file"]').setInputFiles(file('cv.txt', `${NAME}\nSix years of night shifts.`));
  await button(candidate, 'Send application').click();
  await heading(candidate, 'Application sent').waitFor();
});

step('a comment and an interview are sent again after an outage', async () => {
  await openPosition();
  await pipeline.openCandidate(recruiter, NAME);
  await pipeline.openTab(recruiter, 'Activity');
  await recruiter.getByRole('textbox', { name: 'Comment' }).fill('Prefers nights.');
  await pressTwice(button(recruiter, 'Add comment'), /\/comments$/, 'comment');
  await pipeline.panel(recruiter).getByRole('listitem').getByText('Prefers nights.').waitFor();

  await pipeline.chooseAction(recruiter, 'Schedule interview');
  const tuesday = new Date(Date.now() + (16 - new Date().getUTCDay()) * 86_400_000);
  await typeTime(dialog(), tuesday.toISOString().slice(0, 10), '10:00');
  await pressTwice(dialog().locator('button[type="submit"]'), /\/interviews$/, 'schedule');
  await pipeline.candidateRow(recruiter, NAME, 'scheduled').waitFor();
});

step('the interview is held and rated', async () => {
  await follow(candidate, CANDIDATE, /^Interview with/);
  await inLobby(candidate);
  await follow(interviewer, INTERVIEWER, /^Interview with/);
  await join(interviewer);
  await join(candidate);
  await start(interviewer);
  await candidate.locator('[data-room="live"]').waitFor();
  await endForEveryone(interviewer);

  await interviewer.getByLabel('Strong yes', { exact: true }).check();
  for (const competency of await interviewer.locator('[data-competency]').all()) {
    await competency.getByRole('radio').nth(2).check();
    await competency.getByLabel(/^Evidence for/).fill('Gave an example from last month.');
  }
  await submitScorecard(interviewer);
});

step('the offer is made, sent and accepted', async () => {
  await recruiter.goto(proxy.url);
  await recruiter.locator('[data-task="decision"]').getByRole('link', { name: /^Decide/ }).click();
  await recruiter.getByLabel('Outcome').selectOption('offer');
  await recruiter.getByLabel('Reason', { exact: true }).fill('Calm and exact in the handover.');
  await button(recruiter, 'Record decision').click();

  await button(recruiter, 'Send the offer').click();
  await dialog().getByLabel('Attach the letter').setInputFiles(file('Offer.txt', 'Nights'));
  await pressTwice(button(dialog(), 'Send offer'), /\/letters$/, 'offer');
  await dialog().waitFor({ state: 'detached' });
  await mail.read(CANDIDATE, /^An offer from Harbour Clinic/);

  await recruiter.goto(proxy.url);
  await link(recruiter, `Record the answer: ${NAME}`).click();
  await button(pipeline.panel(recruiter), 'Mark as accepted').click();
  await button(dialog(), `Mark ${NAME} as hired`).click();
  await says('The job is off the careers page.');
  await openPosition();
  await pipeline.candidateRow(recruiter, NAME, 'hired').waitFor();
  await pipeline.openCandidate(recruiter, NAME);
  await pipeline.openTab(recruiter, 'Activity');
  await says(/An offer from Harbour Clinic/);
  await see(browser, recruiter, 'lost-hired');
});

step('the position is copied after an outage', async () => {
  await openPosition();
  await pipeline.positionAction(recruiter, 'Copy position');
  await dialog().getByLabel('Title').fill('Day nurse');
  await pressTwice(button(dialog(), 'Copy position'), /\/copy$/, 'copy');
  await heading(recruiter, 'Day nurse').waitFor();
});

step('a kit is duplicated after an outage', async () => {
  await recruiter.goto(`${proxy.url}/kits/nurse-or-carer`);
  await pressTwice(button(recruiter, 'Duplicate to edit'), /\/draft$/, 'kit');
  await button(recruiter, 'Publish').waitFor();
  assert.equal((await api('GET', '/kits')).drafts.length, 1);
});

step('everything happened once', async (test) => {
  test.diagnostic(`${proxy.lost.length} responses were lost`);
  const methods = new Set(proxy.lost.map((request) => request.split(' ')[0]));
  assert.ok(methods.has('POST') && methods.has('PUT'), proxy.lost.join('\n'));

  const list = async (path) => (await api('GET', path)).items;
  assert.deepEqual((await list('/positions')).map(({ title }) => title).sort(), ['Day nurse', 'Night nurse']);
  const [row, ...others] = await list(`${position}/pipeline`);
  assert.deepEqual(others, []);

  const { comments, documents, interviews, timeline } = await api('GET', `/candidates/${row.person_id}`);
  const { letters } = await api('GET', `${position}/candidates/${row.person_id}/offer`);
  const decisions = await list(`/interviews/${interviews[0].interview_id}/decision`);
  for (const [name, items] of Object.entries({ comments, documents, interviews, letters, decisions })) {
    assert.equal(items.length, 1, name);
  }

  const events = timeline.map((event) => JSON.stringify({ ...event, id: null, at: null }));
  const emails = mail.emails.map(({ to, subject }) => `${to}: ${subject}`);
  for (const all of [events, emails]) assert.deepEqual(all, [...new Set(all)]);
});
