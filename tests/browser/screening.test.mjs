// From a dropped folder of CVs to their booking links, with a real mail server.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, PASSWORD, see, story } from './hiring.mjs';
import { MailServer } from './mail-server.mjs';
import { candidateRow, chooseAction, openCandidate, openTab } from './pipeline-steps.mjs';
import { Server } from './server.mjs';
import { signIn } from './visit.mjs';

const FIRST_NAMES = ['Noor', 'Jonas', 'Mei', 'Tove', 'Kwame'];
const NAMES = ['Haddad', 'Berg', 'Rossi', 'Wolfeschlegelsteinhausen-Bergerdorff'].flatMap((last) =>
  FIRST_NAMES.map((first) => `${first} ${last}`),
);
// The mail server refuses the first address.
const EMAILS = NAMES.map((_, n) => `${n === 0 ? 'unknown' : 'applicant'}${n}@example.org`);
const folder = mkdtempSync(join(tmpdir(), 'greenroom-cvs-'));
const pages = {};
const step = story(pages);
const mail = new MailServer();
let server;
let browser;
let page;
let bearer;

async function api(method, path, body) {
  const headers = { 'Content-Type': 'application/json', ...bearer };
  const init = { method, headers, body: JSON.stringify(body) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  assert.ok(response.ok, await response.clone().text());
  return response.json();
}

before(async () => {
  await mail.start();
  server = new Server({
    GREENROOM_MAIL_HOST: '127.0.0.1',
    GREENROOM_MAIL_PORT: mail.port,
    GREENROOM_MAIL_SECURITY: 'none',
    GREENROOM_MAIL_FROM: 'interviews@example.org',
  });
  await server.start();
  const { access_token, person } = await api('POST', '/setup', {
    token: server.setupLink().split('#')[1],
    organisation: 'Harbour Lane',
    email: 'amara@example.org',
    display_name: 'Amara Okafor',
    password: PASSWORD,
  });
  bearer = { Authorization: `Bearer ${access_token}` };
  const weekly = [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '17:00' }));
  await api('PUT', '/me/availability', { time_zone: 'Etc/UTC', weekly });
  const rounds = [{ id: 'first', title: 'Phone screen', minutes: 30, interviewers: [person.id] }];
  const { id } = await api('POST', '/positions', { title: 'Night porter', rounds });
  browser = await Browser.open(server.url);
  page = pages.recruiter = await browser.person();
  await signIn(page, server.url, `/positions/${id}`);
});

after(async () => {
  await browser?.close();
  await server?.remove();
  mail.stop();
  rmSync(folder, { recursive: true });
});

step('a folder that is dropped on a position becomes new candidates', async () => {
  for (const [n, name] of NAMES.entries()) {
    const text = `${name}\n${EMAILS[n]}\n\nExperience\nFour years at the front desk of a hotel.\n`;
    writeFileSync(join(folder, `${name}.txt`), text);
  }
  await page.getByRole('heading', { name: 'No candidates yet' }).waitFor();
  const devtools = await page.context().newCDPSession(page);
  const data = { items: [], files: [folder], dragOperationsMask: 1 };
  const drag = (type) => devtools.send('Input.dispatchDragEvent', { type, x: 700, y: 600, data });
  await drag('dragEnter');
  await drag('dragOver');
  await page.getByText('Drop CVs or a spreadsheet').waitFor();
  await drag('drop');
  await button(page, 'Add 20 candidates').click();
  await page.getByText('20 candidates in this list').waitFor();
});

step('20 new applicants get their booking links in four clicks from Today', async () => {
  await page.goto(server.url);
  await page.getByRole('link', { name: /^Review applicants/ }).click();
  await page.getByLabel('Select all on this page').click();
  await button(page, 'Send booking link').click();
  await button(page, 'Send 20 links').click();
  for (const email of EMAILS.slice(1)) {
    assert.match((await mail.read(email, /Night porter/)).plain, /\/book#/);
  }
  await page.getByRole('link', { name: 'Clear filters' }).click();
  await candidateRow(page, NAMES[19], 'choosing_time').waitFor();
});

step('a rejection leads to its email, and the timeline shows sent and bounced emails', async () => {
  await chooseAction(page, 'Reject', NAMES[1]);
  await button(page, 'Reject and write email').click();
  await page.getByRole('dialog').getByRole('button', { name: /^Send/ }).click();
  const { subject } = await mail.read(EMAILS[1], /./);
  await page.reload();
  await openTab(page, 'Activity');
  await page.getByText(`Email: ${subject}`).waitFor();
  await page.getByText('Email: Booking link Sent').waitFor();
  await candidateRow(page, NAMES[0]).getByRole('img', { name: 'Email not delivered' }).waitFor();
  await openCandidate(page, NAMES[0]);
  await page.getByText('Email: Booking link Not delivered').waitFor();
  await see(browser, page, 'screening-bounce');
});
