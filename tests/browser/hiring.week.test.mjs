// A recruiter's week: import a spreadsheet, schedule, replace a sick interviewer, record a no-show,
// hold the interview, decide, send the emails and export.
import assert from 'node:assert/strict';
import { EventEmitter, once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, link, PASSWORD, see, submitScorecard } from './hiring.mjs';
import { changeDetails, changePanel, typeTime } from './picker-steps.mjs';
import * as pipeline from './pipeline-steps.mjs';
import { endForEveryone, join, openTab, start } from './room-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const CV = 'Cleo Marsh\n\nExperience\nNight auditor, Quay Hotel, 2028 to 2034. Closed the books every night.';
const emails = [];
const inbox = new EventEmitter();
// A mock SMTP server that accepts everything.
const smtp = createServer((socket) => {
  let body = null;
  socket.on('error', () => undefined).write('220 ready\r\n');
  // Readline repeats the socket's error, such as the reset when the server is killed.
  const lines = createInterface({ input: socket, crlfDelay: Infinity }).on('error', () => undefined);
  lines.on('line', (line) => {
    if (body !== null && line !== '.') return void (body += `${line}\n`);
    if (body !== null) inbox.emit('email', emails.push(body.replaceAll('=\n', '')));
    body = line === 'DATA' ? '' : null;
    socket.write(body === null ? '250 ok\r\n' : '354 go on\r\n');
  });
});

let server;
let browser;
let admin;
let position;
let interview;
let page;
let dialog;
const ids = {};
const pages = {};

async function call(method, path, body) {
  const headers = { 'Content-Type': 'application/json' };
  if (admin) headers.Authorization = `Bearer ${admin}`;
  const init = { method, headers, ...(body ? { body: JSON.stringify(body) } : {}) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  assert.ok(response.ok, `${method} ${path}: ${response.status} ${await response.clone().text()}`);
  return response.json();
}

async function received(...parts) {
  while (!emails.some((email) => parts.every((part) => email.includes(part)))) {
    await once(inbox, 'email', { signal: AbortSignal.timeout(30_000) });
  }
}

async function signedIn(name, to) {
  const page = (pages[name] = await browser.person());
  await page.goto(`${server.url}/signin?next=${to}`);
  await page.getByLabel('Email').fill(`${name}@example.org`);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
  return page;
}

before(async () => {
  await once(smtp.listen(0, '127.0.0.1'), 'listening');
  server = new Server({
    GREENROOM_MAIL_HOST: '127.0.0.1',
    GREENROOM_MAIL_PORT: String(smtp.address().port),
    GREENROOM_MAIL_SECURITY: 'none',
    GREENROOM_MAIL_FROM: 'interviews@example.org',
  });
  await server.start();
  browser = await Browser.open(server.url);
  const token = server.setupLink().split('#').at(-1);
  const account = { display_name: 'Amara Osei', email: 'amara@example.org', password: PASSWORD };
  const setup = { token, organisation: 'Harbour Hotel', ...account };
  admin = (await call('POST', '/setup', setup)).access_token;
  for (const name of ['Ann', 'Ben', 'Dora']) {
    const person = { email: `${name}@example.org`, display_name: name, password: PASSWORD };
    ids[name] = (await call('POST', '/people', { ...person, role: 'interviewer' })).id;
  }
  const rounds = [{ id: 'one', title: 'Interview', minutes: 60 }];
  position = (await call('POST', '/positions', { title: 'Night porter', rounds })).id;
  page = await signedIn('amara', `/positions/${position}`);
  dialog = page.locator('dialog[open]');
});

after(async () => {
  await browser?.close();
  await server?.remove();
  smtp.close();
});

const row = (name, stage) => pipeline.candidateRow(page, name, stage);
const openPosition = () => page.goto(`${server.url}/positions/${position}?view=all`);
const toast = (text) => page.getByText(text).first().waitFor();

step('a spreadsheet is imported, and a candidate is found with their details', async () => {
  await button(page, 'Add candidates').first().click();
  const file = new URL('./applicants.xlsx', import.meta.url).pathname;
  await dialog.getByLabel('Or import a file').setInputFiles(file);
  await dialog.getByRole('cell', { name: 'Łucja Wójcik' }).waitFor();
  await see(browser, page, 'week-import');
  await button(dialog, 'Import 3 candidates').click();
  await button(dialog, 'Done').click();
  const panel = await pipeline.openCandidate(page, 'Cleo Marsh');
  await row('Cleo Marsh', 'to_schedule').waitFor();
  await pipeline.openTab(page, 'Profile');
  for (const text of ['555 0101', 'Referral', '48213']) {
    await panel.getByRole('tabpanel').getByText(text, { exact: true }).waitFor();
  }
  const cv = { name: 'cv.txt', mimeType: 'text/plain', buffer: Buffer.from(CV) };
  // The end of an upload must not close a menu by taking the focus.
  const menu = button(panel, 'More actions');
  await menu.click();
  await page.locator('input[type="file"]').setInputFiles(cv);
  await panel.getByText('Uploaded by staff').waitFor();
  assert.equal(await menu.getAttribute('aria-expanded'), 'true');
  await menu.click();
});

step('stale details keep what was typed, and say what a colleague changed', async () => {
  await pipeline.editDetails(page);
  await dialog.getByLabel('Location').fill('Leeds');
  const path = `/candidates/${new URL(page.url()).searchParams.get('candidate')}`;
  await call('PATCH', path, { location: 'York', links: ['https://example.org/cleo'] });
  await button(dialog, 'Save').click();
  await dialog.getByText('Location: York').waitFor();
  await see(browser, page, 'week-details');
  await button(dialog, 'Save').click();
  await toast('Details saved.');
  const { location, links } = (await call('GET', path)).details;
  assert.deepEqual([location, links], ['Leeds', ['https://example.org/cleo']]);
});

step('unsaved settings survive a reload and a colleague’s save', async () => {
  await pipeline.openSettings(page);
  await page.locator('[name="retention_days"]').fill('90');
  await page.reload();
  await page.getByLabel('Minutes').fill('45');
  const rounds = [{ id: 'one', title: 'Interview', minutes: 60, interviewers: [ids.Dora] }];
  await call('PUT', `/positions/${position}`, { title: 'Night porter', rounds });
  await button(page, 'Save changes').click();
  await page.getByText('Interviewers (Interview): Dora').waitFor();
  await button(page, 'Save changes').click();
  await toast('Position saved.');
  const { retention_days, rounds: [round] } = await call('GET', `/positions/${position}`);
  assert.deepEqual([retention_days, round.minutes, round.interviewers], [90, 45, [ids.Dora]]);
});

step('two interviews are scheduled in one form, and everyone is invited', async () => {
  await openPosition();
  for (const name of ['Cleo Marsh', 'Dan Roe']) await page.getByLabel(`Select ${name}`).check();
  await pipeline.bulkAction(page, 'Schedule interview');
  await typeTime(dialog, '2035-06-15', '09:00', 'Cleo Marsh');
  await button(dialog, 'Give the others the next free times').click();
  await dialog.getByRole('listitem').filter({ hasText: /Dan Roe.*15 Jun, 10:00/ }).waitFor();
  await see(browser, page, 'week-schedule');
  await button(dialog, 'Schedule 2 interviews').click();
  await toast('2 interviews are scheduled.');
  for (const name of ['Cleo Marsh', 'Dan Roe']) await row(name, 'scheduled').waitFor();
  for (const name of ['cleo', 'dan', 'dora']) await received(`<${name}@example.org>`, 'METHOD:REQUEST');
  interview = (await call('GET', `/positions/${position}/pipeline?q=cleo`)).items[0].interview_id;
});

step('changing the panel in a stale tab does not undo a reschedule', async () => {
  await pipeline.chooseAction(page, 'Reschedule or cancel', 'Cleo Marsh');
  await changePanel(dialog);
  for (const name of ['Ann', 'Ben', 'Dora']) await dialog.getByRole('checkbox', { name }).click();
  const path = `/interviews/${interview}/appointment`;
  const { starts_at, minutes, time_zone } = await call('GET', path);
  const later = new Date(Date.parse(starts_at) + 3_600_000).toISOString();
  const moved = await call('PUT', path, { starts_at: later, minutes, time_zone });
  await button(dialog, 'Save changes').click();
  await dialog.getByText(/^Time: .*10:00/).waitFor();
  await see(browser, page, 'week-stale');
  await button(dialog, 'Save changes').click();
  await toast('The interview with Cleo Marsh was updated.');
  assert.equal((await call('GET', path)).starts_at, moved.starts_at);
  for (const name of ['ann', 'ben']) await received(`<${name}@example.org>`, 'METHOD:REQUEST');
});

step('a sick interviewer is replaced, with a warning about a double booking', async () => {
  await call('PATCH', `/people/${ids.Ann}`, { disabled: true });
  await page.goto(server.url);
  await page.getByRole('button', { name: /^Replace interviewer/ }).click();
  await dialog.getByRole('radio', { name: /^Dora.*Busy/ }).waitFor();
  await button(dialog, 'Edit interview').click();
  await changePanel(dialog);
  await changeDetails(dialog);
  await dialog.getByRole('checkbox', { name: 'Ann (account disabled)' }).uncheck();
  await dialog.getByRole('checkbox', { name: 'Dora' }).check();
  await dialog.getByLabel('Lead interviewer').selectOption({ label: 'Dora' });
  await dialog.getByLabel('Room or video call link').fill('Room 2, Quay Street 4');
  await dialog.getByText('Dora has another interview.').waitFor();
  await see(browser, page, 'week-replace', { dark: true });
  for (const city of ['Kolkata', 'São Paulo', 'Kyiv']) {
    await dialog.getByLabel('Time zone or city').fill(city);
    await dialog.getByText(`${city.replace('ã', 'a')} time`, { exact: true }).waitFor();
  }
  // Another zone shows the same moment, so the interview is not moved.
  await button(dialog, 'Save anyway').click();
  await page.getByRole('button', { name: /^Replace interviewer/ }).waitFor({ state: 'detached' });
  await received('<dora@example.org>', 'Subject: Interview with Cleo Marsh', 'Where: Room 2');
});

step('a no-show is recorded, and a candidate is rejected before any interview', async () => {
  const [dan] = (await call('GET', `/positions/${position}/pipeline?q=dan+roe`)).items;
  await call('PUT', `/positions/${position}/pipeline/status`, { people: [dan.person_id], status: 'no_show' });
  await openPosition();
  await row('Dan Roe', 'no_show').waitFor();
  await received('<dora@example.org>', 'Dan Roe', 'METHOD:CANCEL');
  await pipeline.chooseAction(page, 'Reject', 'Łucja Wójcik');
  await button(dialog, 'Reject and write email').click();
  assert.match(await dialog.getByLabel('Message').inputValue(), /not to move forward/);
  await button(dialog, 'Send email').click();
  await dialog.waitFor({ state: 'detached' });
  await received('<lucja@example.org>');
  await see(browser, page, 'week-pipeline');
});

step('an interviewer who is not the lead holds the interview and reads the CV', async () => {
  const ben = await signedIn('ben', `/rooms/${interview}`);
  await join(ben);
  await start(ben);
  await openTab(ben, 'CV');
  await ben.getByText(/Night auditor/).waitFor();
  await see(browser, ben, 'week-console');
  await endForEveryone(ben);
  for (const rater of [ben, await signedIn('dora', `/scorecards/${interview}`)]) {
    await rater.getByLabel('Yes', { exact: true }).check();
    await submitScorecard(rater);
  }
});

step('the decision is recorded, and its email is sent only when confirmed', async () => {
  await page.goto(`${server.url}/debriefs/${interview}`);
  await page.getByLabel('Outcome').selectOption('Make an offer');
  await page.getByLabel('Reason', { exact: true }).fill('Six years of night work.');
  await button(page, 'Record decision').click();
  await button(page, 'Send the offer').click();
  const message = dialog.getByLabel('Message');
  await dialog.getByRole('figure').getByText(/^Hello Cleo,/).waitFor();
  await see(browser, page, 'week-email', { dark: true });
  const attach = (name) =>
    dialog.locator('input[type=file]').setInputFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(`The terms in ${name}`) });
  await attach('first.txt');
  await message.fill('Dear Cleo, can you start on [start date]?');
  await button(dialog, 'Send offer').click();
  await dialog.getByText('Fill in [start date], or remove the square brackets.').first().waitFor();
  await message.fill('Dear Cleo, can you start in spring?');
  await button(dialog, 'Send offer').click();
  await dialog.waitFor({ state: 'detached' });
  await received('<cleo@example.org>', 'can you start in spring');
  assert.equal(emails.filter((email) => email.includes('start in spring')).length, 1);
  await button(page, 'More actions on the offer').click();
  await button(page, 'Send a new letter').click();
  await dialog.getByText(/^This replaces the letter of/).waitFor();
  assert.equal(await dialog.getByLabel('Attach first.txt again').isChecked(), false);
  await attach('second.txt');
  await dialog.locator('input[type=file]').setInputFiles({ name: 'blank.pdf', mimeType: '', buffer: Buffer.alloc(0) });
  await message.fill('Dear Cleo, the terms are corrected.');
  await button(dialog, 'Send offer').click();
  await dialog.getByText('blank.pdf was not added. This file is empty.').waitFor();
  await button(dialog, 'Remove blank.pdf').click();
  await see(browser, page, 'week-new-letter');
  await button(dialog, 'Send offer').click();
  await received('<cleo@example.org>', 'terms are corrected');
  const corrected = emails.find((email) => email.includes('terms are corrected'));
  assert.ok(corrected.includes('second.txt') && !corrected.includes('first.txt'));
});

step('the position is exported, and the candidate page tells the week', async () => {
  await openPosition();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    pipeline.positionAction(page, 'Export to CSV'),
  ]);
  const csv = readFileSync(await download.path(), 'utf8');
  assert.match(csv, /Cleo Marsh,cleo@example.org,Offer,.*555 0101,Referral,.*"Ben, Dora".*48213/);
  assert.match(csv, /Dan Roe,dan@example.org,No-show/);
  assert.match(csv, /Łucja Wójcik,lucja@example.org,Rejected/);
  await pipeline.openCandidate(page, 'Cleo Marsh');
  await pipeline.openTab(page, 'Activity');
  await page.getByText(/recorded a decision/).waitFor();
  await see(browser, page, 'week-candidate');
});

step('yesterday’s phone screen is logged, and nobody is invited to it', async () => {
  await openPosition();
  const { people } = await call('GET', `/positions/${position}`);
  const dan = people.find((one) => one.display_name === 'Dan Roe').person_id;
  const invitations = () => emails.filter((email) => email.includes('METHOD:REQUEST')).length;
  const before = invitations();
  await pipeline.chooseAction(page, 'Log a past interview', 'Dan Roe');
  const yesterday = new Date(Date.now() - 86_400_000).toISOString();
  await typeTime(dialog, yesterday.slice(0, 10), '10:00');
  await changePanel(dialog);
  await dialog.getByRole('checkbox', { name: 'Amara Osei' }).check();
  await dialog.getByText('No invitation is sent.').waitFor();
  await button(dialog, 'Log interview').click();
  await link(dialog, 'Complete your scorecard').waitFor();
  await button(dialog, 'Done').click();
  await row('Dan Roe', 'awaiting_scorecards').waitFor();
  // Emails leave in order, so an invitation would arrive before this one.
  const sent = [{ person_id: dan, subject: 'Thank you', text: 'Thank you for the call.' }];
  await call('POST', `/positions/${position}/decision-emails`, { emails: sent });
  await received('Thank you for the call.');
  assert.equal(invitations(), before);
});
