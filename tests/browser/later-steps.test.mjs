// Steps that come late in an application: an offer after skipped rounds, a hold, a second form.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser, screenshot } from './browser.mjs';
import { button, link, PASSWORD } from './hiring.mjs';
import { MailServer } from './mail-server.mjs';
import { chooseAction } from './pipeline-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const mail = new MailServer();
const tokens = {};
const ids = {};
let server;
let browser;
let page;
let position;

async function call(who, method, to, body) {
  const headers = body instanceof FormData ? {} : { 'Content-Type': 'application/json' };
  if (who) headers.Authorization = `Bearer ${tokens[who]}`;
  const sent = body instanceof FormData ? body : JSON.stringify(body);
  const response = await fetch(`${server.url}/api/v1${to}`, { method, headers, body: sent });
  assert.ok(response.ok, `${method} ${to}: ${response.status} ${await response.clone().text()}`);
  return response.status === 204 ? null : response.json();
}
const login = (who) => ({ email: `${who}@example.org`, password: PASSWORD });
const task = (kind) => page.locator(`[data-task="${kind}"]`);
const open = (who) => page.goto(`${server.url}${position}?candidate=${ids[who]}`);
const skip = (who, round) => call('nora', 'POST', `${position}/pipeline/skip`, { people: [ids[who]], round });

async function rate(who, interview) {
  await call(who, 'PUT', `${interview}/scorecards/me`, { recommendation: 'yes', summary: 'Knows the ovens.' });
  await call(who, 'POST', `${interview}/scorecards/me/submit`, {});
}
// A first round that Nora has rated and decided, and Ben has not.
async function decide(who, outcome, reason) {
  const starts_at = new Date(Date.now() - 86_400_000 * (outcome === 'hold' ? 1 : 2)).toISOString();
  const body = { candidate: ids[who], round: 'first', starts_at, time_zone: 'UTC' };
  const interview = `/interviews/${(await call('nora', 'POST', `${position}/interviews`, body)).interview_id}`;
  await rate('nora', interview);
  await call('nora', 'POST', `${interview}/decision`, { outcome, reason, anyway: 'Ben is away.' });
  return interview;
}
async function requestLink() {
  const { email } = login('cleo');
  await call(null, 'POST', '/applications', { position_id: ids.position, name: 'Cleo Marsh', email });
  return /http\S+#\S+/.exec((await mail.read(email, /Complete your application/)).plain)[0];
}
async function apply(url, cv) {
  const form = new FormData();
  form.append('token', url.split('#')[1]);
  form.append('file', new File([cv], 'cv.txt'));
  await call(null, 'POST', '/applications/confirm', form);
}

before(async () => {
  await mail.start();
  server = new Server({
    GREENROOM_MAIL_HOST: '127.0.0.1',
    GREENROOM_MAIL_PORT: mail.port,
    GREENROOM_MAIL_SECURITY: 'none',
    GREENROOM_MAIL_FROM: 'jobs@example.org',
  });
  browser = await Browser.open(await server.start());
  const setup = { token: server.setupLink().split('#')[1], organisation: 'Harbour Lane', display_name: 'Nora Adler' };
  tokens.nora = (await call(null, 'POST', '/setup', { ...setup, ...login('nora') })).access_token;
  ids.nora = (await call('nora', 'GET', '/me')).id;
  ids.ben = (await call('nora', 'POST', '/people', { ...login('ben'), display_name: 'Ben Okafor', role: 'interviewer' })).id;
  tokens.ben = (await call(null, 'POST', '/auth/login', login('ben'))).access_token;

  const round = (id, title) => ({ id, title, minutes: 45, interviewers: [ids.nora, ids.ben] });
  const rounds = [round('first', 'First interview'), round('final', 'Trial shift')];
  ids.position = (await call('nora', 'POST', '/positions', { title: 'Night baker', rounds })).id;
  position = `/positions/${ids.position}`;
  await call('nora', 'PUT', `${position}/application-page`, { enabled: true });
  await apply(await requestLink(), 'Baker since 2019.');
  const names = { omar: 'Omar Haddad', priya: 'Priya Raman', jonas: 'Jonas Weber' };
  const candidates = Object.entries(names).map(([who, name]) => ({ name, email: login(who).email }));
  await call('nora', 'POST', `${position}/candidates`, { candidates });
  for (const { email, person_id } of (await call('nora', 'GET', position)).people) {
    ids[email.split('@')[0]] = person_id;
  }

  page = await browser.person();
  await page.goto(`${server.url}/signin`);
  await page.getByLabel('Email').fill(login('nora').email);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
  await page.getByRole('link', { name: /^Today/ }).waitFor();
});

after(async () => {
  await browser?.close();
  await server?.remove();
  mail.stop();
});

step('a candidate who skipped every round gets an offer', async () => {
  for (const round of ['first', 'final']) await skip('omar', round);
  await open('omar');
  await button(page, 'Make an offer').click();
  await button(page, 'Send the offer').waitFor();
  await page.getByRole('tab', { name: 'Activity' }).click();
  await page.getByText('Offer for Night baker made by Nora Adler').waitFor();
  await screenshot(page, 'later-direct-offer');

  await chooseAction(page, 'Move to round');
  await page.getByRole('dialog').getByText(/^This retracts the offer to .*Omar Haddad/).waitFor();
});

step('one who skipped the last round gets it as the decision on their interview', async () => {
  await decide('priya', 'advance', 'Ready for the trial.');
  await skip('priya', 'final');
  await open('priya');
  await link(page, 'Make an offer').click();
  await page.getByLabel('Reason', { exact: true }).fill('No trial is needed.');
  await screenshot(page, 'later-offer-decision');
  await button(page, 'Record decision').click();
  await page.locator('[data-outcome="offer"]').getByText('No trial is needed.').waitFor();

  await button(page, 'Change decision').click();
  await page.getByLabel('Outcome').selectOption('Put on hold');
  await page.getByText('This retracts the offer to Priya Raman.').waitFor();
  await button(page, 'Cancel').click();
});

step('a hold waits for a scorecard, and then asks for the decision', async () => {
  const interview = await decide('jonas', 'hold', 'Wait for Ben.');
  await page.goto(server.url);
  await task('cards_missing').getByText(/Ben Okafor/).waitFor();
  await rate('ben', interview);
  await page.reload();
  await task('decision').getByText(/Jonas Weber/).waitFor();
});

step('a second form shows no rejection, and is a task once the candidate was told', async () => {
  await call('nora', 'PUT', `${position}/pipeline/status`, { people: [ids.cleo], status: 'rejected' });
  const url = await requestLink();
  const cleo = await browser.person();
  await cleo.goto(url);
  await cleo.getByText('cv.txt').waitFor();
  await screenshot(cleo, 'later-untold');

  await call('nora', 'PUT', `${position}/pipeline/marks`, { people: [ids.cleo], told: true });
  await apply(url, 'Head baker since 2026.');
  await mail.read(login('nora').email, /^Cleo Marsh applied again/);
  await page.goto(server.url);
  await task('reapplied').waitFor();
  await screenshot(page, 'later-today');
  await task('reapplied').getByRole('link').last().click();
  await button(page, 'Show the earlier CV').waitFor();
  await screenshot(page, 'later-reapplied');
});
