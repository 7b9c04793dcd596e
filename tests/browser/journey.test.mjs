// The way of two people through Greenroom: an admin sets it up, a candidate practises, a reader
// gets the link.
import assert from 'node:assert/strict';
import { readFile } from 'node:fs/promises';
import { after, before } from 'node:test';
import { Browser, screenshot } from './browser.mjs';
import { assertNoStaffCode, watchScripts } from './scripts.mjs';
import { chooseAction } from './menu.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const ADMIN = { name: 'Amara Osei', email: 'amara@example.org', password: 'a quiet river at dawn' };
const CANDIDATE = {
  name: 'Jonas Lindqvist',
  email: 'jonas@example.org',
  password: 'nine maps and a kettle',
};
const STRONG =
  `Last spring our checkout was down for forty minutes on a Friday evening, and I was on call.
My task was to bring it back and to make sure that it would not happen again.
I rolled the release back within six minutes, because the error rate had jumped right after it.
Then I wrote a replay of the traffic and found a lock that every order waited for.
I chose to split the table instead of adding a cache, since stale prices would have cost us trust.
As a result the median checkout time fell from 900 ms to 240 ms within two weeks, and the team of twelve
engineers had no such outage in the six months since. Next time I would have load-tested the migration first.`.replaceAll(
    '\n',
    ' ',
  );
const MIDDLING = `When we moved to the new queue I wrote the consumer and measured it for a week.
We saw various things go wrong and somehow fixed a lot of them. The delay dropped by 30 percent.
I think the cost was fair, and the team was happy with how it went in the end.`;

const server = Server.empty();
let browser;
let admin;
let candidate;
let inviteLink;
let shareLink;
let interview;
let candidateScripts;

before(async () => {
  await server.start();
  browser = await Browser.open(server.url);
});

after(async () => {
  await browser?.close();
  await server.remove();
});

const button = (page, name) => page.getByRole('button', { name, exact: true });
const heading = (page, name) => page.getByRole('heading', { name, level: 1 });
const answerBox = (page) => page.getByRole('textbox', { name: 'Your answer' });

step('a fresh server leads every page to setup', async () => {
  admin = await browser.person();
  await admin.goto(`${server.url}/people`);
  await admin.waitForURL('**/setup');
  await admin.getByLabel('Setup token').waitFor();
  await admin.getByText('sudo /usr/lib/greenroom/service start').waitFor();
  await browser.look(admin, 'setup-without-token');
});

step('setup refuses a short password and focuses it, then makes the admin', async () => {
  await admin.goto(server.setupLink());
  await admin.reload();
  await heading(admin, 'Welcome to Greenroom').waitFor();
  await admin.getByRole('checkbox', { name: /^Install the/ }).uncheck();
  await admin.getByLabel('Organisation').fill('Harbour Lane');
  await admin.getByLabel('Your name').fill(ADMIN.name);
  await admin.getByLabel('Email').fill(ADMIN.email);
  await admin.getByLabel('Password', { exact: true }).fill('short');
  await button(admin, 'Create account').click();
  await admin.getByRole('alert').waitFor();
  assert.equal(await admin.evaluate(() => document.activeElement.name), 'password');
  await browser.look(admin, 'setup');
  await admin.getByLabel('Password', { exact: true }).fill(ADMIN.password);
  await button(admin, 'Create account').click();
  await heading(admin, 'People').waitFor();
  assert.equal(new URL(admin.url()).hash, '', 'the token must leave the address');
  await admin.getByRole('heading', { name: 'Your server is ready' }).waitFor();
  await browser.look(admin, 'people-first');
  await admin.getByRole('link', { name: 'Try a practice interview' }).click();
  await heading(admin, 'Practise').waitFor();
});

step('signing out and in again works, a wrong password is told calmly', async () => {
  await button(admin, `Account menu for ${ADMIN.name}`).click();
  await button(admin, 'Sign out').click();
  await heading(admin, 'Sign in').waitFor();
  await admin.getByLabel('Email').fill(ADMIN.email);
  await admin.getByLabel('Password', { exact: true }).fill('not the password');
  await button(admin, 'Sign in').click();
  await admin.getByRole('alert').waitFor();
  await browser.look(admin, 'signin');
  await admin.getByLabel('Password', { exact: true }).fill(ADMIN.password);
  await button(admin, 'Sign in').click();
  await heading(admin, 'Today').waitFor();
});

step('the admin adds a candidate and gets the invite link once', async () => {
  await admin.getByRole('link', { name: 'Administration' }).click();
  await button(admin, 'Add person').first().click();
  const dialog = admin.getByRole('dialog');
  await dialog.getByLabel('Name', { exact: true }).fill(CANDIDATE.name);
  await dialog.getByLabel('Email').fill(CANDIDATE.email);
  await dialog.getByLabel('Role').selectOption('Candidate');
  await browser.look(admin, 'people-add');
  await button(dialog, 'Add person').click();
  inviteLink = await admin.getByLabel('Invite link', { exact: true }).inputValue();
  assert.match(inviteLink, /\/invite#.+/);
  await browser.look(admin, 'people-link');
  await button(admin.getByRole('dialog'), 'Close').click();
  await admin
    .getByRole('row', { name: new RegExp(CANDIDATE.name) })
    .getByText('Invited')
    .waitFor();
  await browser.look(admin, 'people');
});

step('the candidate accepts the invitation', async () => {
  candidate = await browser.person();
  candidateScripts = watchScripts(candidate);
  await candidate.goto(inviteLink);
  await candidate.getByText('Harbour Lane has invited you').waitFor();
  await candidate.getByLabel('Password', { exact: true }).fill(CANDIDATE.password);
  await browser.look(candidate, 'invite');
  await button(candidate, 'Accept invitation').click();
  await heading(candidate, 'Practise').waitFor();
  await browser.look(candidate, 'home-empty');
});

// The coach test covers follow-up questions, so one that is asked here is skipped.
async function continueWithoutFollowUp() {
  await button(candidate, 'Continue').click();
  await answerBox(candidate).waitFor();
  const followUp = candidate.getByText('Follow-up question');
  if ((await followUp.count()) === 0) return;
  await button(candidate, 'Skip').click();
  await followUp.waitFor({ state: 'detached' });
}

step('a practice starts from a kit', async () => {
  await candidate.getByRole('searchbox', { name: 'Search roles' }).fill('backend');
  await candidate.getByRole('button', { name: /^Backend engineer/ }).click();
  await candidate.waitForURL('**/rooms/*');
  interview = new URL(candidate.url()).pathname.split('/').at(-1);
  await candidate
    .locator('[data-progress]')
    .getByText(/^Question 1 of \d+$/)
    .waitFor();
});

step('the meters move while typing', async () => {
  await button(candidate, 'Live feedback').click();
  assert.equal(await candidate.getByRole('meter').count(), 0, 'an empty box has no meters');
  await answerBox(candidate).fill(STRONG);
  await candidate.getByRole('meter').first().waitFor();
  const meters = await candidate.getByRole('meter').count();
  assert.ok(meters >= 1 && meters <= 5, `${meters} meters`);
  await browser.look(candidate, 'room-typing');
});

step('an answer goes out by keyboard alone and comes back with a self-check', async () => {
  await answerBox(candidate).focus();
  await tabTo(candidate, 'Done');
  await candidate.keyboard.press('Enter');
  await candidate.waitForFunction(() => document.activeElement?.id === 'feedback');
  const card = candidate.locator('[data-feedback]');
  await card.getByText('Key points were not checked').waitFor();
  await card.getByRole('heading', { name: 'Self-check' }).waitFor();
  assert.equal(await card.locator('[data-count]').count(), 0, 'no check, no count');
  await browser.look(candidate, 'room-next');
  assert.equal(await card.getByText('How this was').count(), 0, 'no check to explain');
  await continueWithoutFollowUp();
  await candidate.waitForFunction(() => document.activeElement?.name === 'answer');
});

step('a server killed in mid-typing costs no word', async () => {
  const half = MIDDLING.slice(0, 90);
  const rest = MIDDLING.slice(90);
  await answerBox(candidate).fill(half);
  await server.kill();
  await answerBox(candidate).pressSequentially(rest.slice(0, 40));
  await button(candidate, 'Retry now').waitFor();
  await browser.look(candidate, 'room-interrupted');
  await server.start();
  await candidate.getByText('Reconnected').waitFor();
  assert.equal(await answerBox(candidate).inputValue(), half + rest.slice(0, 40));
  await candidate.reload();
  await candidate
    .locator('[data-progress]')
    .getByText(/^Question 2 of/)
    .waitFor();
  assert.equal(await answerBox(candidate).inputValue(), half + rest.slice(0, 40));
});

step('an answer submitted while the server is down arrives once', async () => {
  await answerBox(candidate).fill(MIDDLING);
  await server.kill();
  await button(candidate, 'Done').click();
  await candidate.getByText('Your answer is saved on this device').waitFor();
  await server.start();
  await continueWithoutFollowUp();
  await candidate
    .locator('[data-progress]')
    .getByText(/^Question 3 of/)
    .waitFor();
  const events = await candidate.evaluate(async (id) => {
    const response = await fetch(`/api/v1/interviews/${id}/events?after=0`);
    return (await response.json()).items;
  }, interview);
  assert.deepEqual(
    events.map((event) => event.seq),
    events.map((_, index) => index + 1),
    'the events must have no gap',
  );
  const texts = events
    .filter((event) => event.kind === 'answer.analysed')
    .map((event) => event.data.text);
  assert.deepEqual(texts, [STRONG, MIDDLING]);
});

step('a short answer is asked for more', async () => {
  await answerBox(candidate).fill('I would ask somebody.');
  await button(candidate, 'Done').click();
  await candidate.locator('[data-next="more"]').waitFor();
  await continueWithoutFollowUp();
});

step('a question is skipped by keyboard alone, and what was typed for it stays here', async () => {
  await candidate
    .locator('[data-progress]')
    .getByText(/^Question 4 of/)
    .waitFor();
  await answerBox(candidate).fill('I am not sure about this one');
  await tabTo(candidate, 'Skip');
  await candidate.keyboard.press('Enter');
  await candidate
    .locator('[data-progress]')
    .getByText(/^Question 5 of/)
    .waitFor();
  await candidate.waitForFunction(() => document.activeElement?.name === 'answer');
  assert.equal(await answerBox(candidate).inputValue(), '');
  const seen = await candidate.evaluate(
    async (id) => (await fetch(`/api/v1/interviews/${id}`)).json(),
    interview,
  );
  const turns = seen.questions.map((question) => question.turn);
  assert.deepEqual(turns.slice(0, 5), ['analysed', 'analysed', 'analysed', 'skipped', 'asked']);
  await browser.look(candidate, 'room-skipped');
});

step('a server that stops is announced with a countdown, and the room comes back', async () => {
  await answerBox(candidate).fill('We had three weeks');
  const stopped = server.stop();
  const banner = candidate.locator('.banner');
  await banner.getByText(/lost|retrying/i).first().waitFor();
  await button(candidate, 'Retry now').waitFor();
  await browser.look(candidate, 'room-drained');
  await stopped;
  await answerBox(candidate).pressSequentially(' and no tests.');
  await server.start();
  await candidate.getByText('Reconnected').waitFor();
  assert.equal(await answerBox(candidate).inputValue(), 'We had three weeks and no tests.');
  await answerBox(candidate).fill('');
});

step('finishing counts what is unanswered and leads to the report', async () => {
  await button(candidate, 'Finish').click();
  const dialog = candidate.getByRole('dialog');
  await dialog.getByText(/will stay unanswered/).waitFor();
  await browser.look(candidate, 'room-finish');
  await button(dialog, 'Finish').click();
  await candidate.waitForURL('**/reports/*');
  await heading(candidate, /^Backend engineer/).waitFor();
  await candidate.locator('article').first().waitFor();
  assert.equal(await candidate.locator('article').count(), 3, 'a row for each answer');
});

step('the drivers in the API add up to the score', async () => {
  const report = await candidate.evaluate(
    async (id) => (await fetch(`/api/v1/interviews/${id}/report`)).json(),
    interview,
  );
  const analyses = report.answers.map((item) => item.analysis);
  assert.match(analyses.at(-1).insufficient_because, /at least 8 are needed/);
  const sums = [report, ...analyses]
    .filter((one) => one.score !== null)
    .map((one) => one.drivers.reduce((sum, { points }) => sum + points, one.baseline) - one.score);
  assert.ok(sums.length >= 3, 'the report and two answers have scores');
  for (const rest of sums) assert.ok(Math.abs(rest) < 1e-6, `off by ${rest}`);
  await browser.look(candidate, 'report');
  await candidate.emulateMedia({ media: 'print' });
  await screenshot(candidate, 'report-print', true);
  await candidate.emulateMedia({ media: 'screen' });
});

step('a practice downloads as documents without a score', async () => {
  for (const [name, format] of [
    ['Markdown', 'md'],
    ['HTML', 'html'],
  ]) {
    await button(candidate, 'Download').click();
    await candidate.getByRole('link', { name: /^Markdown/ }).waitFor();
    assert.equal(await candidate.getByRole('link', { name: /^(JSON|CSV)/ }).count(), 0);
    const [download] = await Promise.all([
      candidate.waitForEvent('download'),
      candidate.getByRole('link', { name: new RegExp(`^${name}`) }).click(),
    ]);
    assert.ok(download.suggestedFilename().endsWith(`.${format}`), download.suggestedFilename());
    const body = await readFile(await download.path(), 'utf8');
    assert.ok(body.length > 200, `${format} is almost empty`);
    assert.doesNotMatch(body.replace(/<style.*?<\/style>/s, ''), /\bbaseline\b/i, format);
    assert.match(body, /not checked/, format);
  }
});

step('a report without a check does not ask whether it was accurate', async () => {
  assert.equal(await candidate.getByText('Was this report accurate?').count(), 0);
});

step('a share link opens signed out', async () => {
  await button(candidate, 'Share').click();
  await button(candidate, 'Create link').click();
  shareLink = await candidate.getByLabel('Share link', { exact: true }).inputValue();
  await browser.look(candidate, 'report-share');
  const reader = await browser.person();
  await reader.goto(shareLink);
  await reader.locator('article summary').first().click();
  await reader.getByRole('tabpanel').getByText(STRONG.slice(0, 40)).waitFor();
  assert.equal(await button(reader, 'Share').count(), 0, 'a reader may not share on');
  assert.equal(await reader.getByRole('checkbox').count(), 0);
  assert.equal(await button(reader, 'I disagree').count(), 0);
  await browser.look(reader, 'shared');
  await reader.context().close();
});

step('a revoked link opens nothing', async () => {
  await candidate.getByRole('button', { name: /^Revoke the link/ }).click();
  await candidate.getByText(/^revoked/).waitFor();
  const reader = await browser.person();
  await reader.goto(shareLink);
  await heading(reader, 'This link is no longer valid').waitFor();
  await browser.look(reader, 'shared-gone');
  const status = await reader.evaluate(async (url) => {
    const token = new URL(url).hash.slice(1);
    return (await fetch(`/api/v1/shared/${token}`)).status;
  }, shareLink);
  assert.equal(status, 404);
  await reader.context().close();
});

step('the list has the practice; keys, palette and unknown pages work', async () => {
  await candidate.goto(server.url);
  await candidate.locator(`a[href="/reports/${interview}"]`).first().waitFor();
  await browser.look(candidate, 'home');
  await heading(candidate, 'Practise').focus();
  await candidate.keyboard.press('?');
  await candidate.getByRole('dialog', { name: 'Keyboard shortcuts' }).waitFor();
  await browser.look(candidate, 'keyboard');
  await candidate.keyboard.press('Escape');
  await candidate.keyboard.press('Control+k');
  await candidate.getByRole('combobox', { name: 'Find a command' }).fill('sign');
  await browser.look(candidate, 'palette');
  await candidate.keyboard.press('Escape');
  await candidate.goto(`${server.url}/no/such/page`);
  await heading(candidate, 'Page not found').waitFor();
  await browser.look(candidate, 'missing');
});

step('the choice of colours outlives a reload', async () => {
  await candidate.goto(server.url);
  await button(candidate, `Account menu for ${CANDIDATE.name}`).click();
  await button(candidate, 'Dark').click();
  await candidate.reload();
  await heading(candidate, 'Practise').waitFor();
  const colour = await candidate.evaluate(() => getComputedStyle(document.body).backgroundColor);
  assert.equal(colour, 'rgb(16, 21, 19)');
});

step('a practice that a program made waits in its lobby', async () => {
  const id = await candidate.evaluate(async () => {
    const csrf = document.cookie.match(/(?:^|; )csrf=([^;]*)/)[1];
    const response = await fetch('/api/v1/interviews', {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', 'X-CSRF-Token': csrf },
      body: JSON.stringify({ kind: 'practice', questions: ['What did you build last?'] }),
    });
    return (await response.json()).id;
  });
  await candidate.goto(`${server.url}/rooms/${id}`);
  await button(candidate, 'Start').waitFor();
  await browser.look(candidate, 'room-lobby');
  await button(candidate, 'Start').click();
  await candidate
    .locator('[data-progress]')
    .getByText(/^Question 1 of 1$/)
    .waitFor();
});

step('a page whose script is gone offers a reload', async () => {
  await candidate.goto(server.url);
  const script = '**/assets/Progress-*.js';
  await candidate.route(script, (route) => route.fulfill({ status: 404 }));
  await candidate.getByRole('link', { name: 'Progress' }).click();
  await candidate.getByText('Greenroom may have been updated').waitFor();
  await candidate.unroute(script);
  await button(candidate, 'Reload page').click();
  await heading(candidate, 'Progress').waitFor();
});

step('a candidate loads no admin or hiring code', async () => {
  await candidate.goto(`${server.url}/account`);
  await heading(candidate, 'Account').waitFor();
  const pages = ['AccountPage', 'InvitePage', 'NotFound', 'Practise', 'Progress', 'ReportPage', 'Room'];
  await assertNoStaffCode(candidateScripts, pages);
});

step('the menu leads to job ads and to the practice guide', async () => {
  await button(candidate, `Account menu for ${CANDIDATE.name}`).click();
  const jobs = candidate.getByRole('link', { name: 'Practise for a job' });
  assert.equal(await jobs.getAttribute('href'), '/jobs');
  await candidate.getByRole('link', { name: 'Practice guide' }).click();
  await heading(candidate, 'Practice guide').waitFor();
});

step('a practice is invisible to the admin, by its address too', async () => {
  await admin.goto(`${server.url}/reports/${interview}`);
  await admin.getByRole('alert').waitFor();
  assert.equal(await admin.locator('[data-score], [data-practice-report]').count(), 0);
});

step('a disabled person is signed out and named', async () => {
  await admin.goto(`${server.url}/people`);
  await admin.getByRole('radio', { name: 'Candidates' }).check();
  await chooseAction(admin, CANDIDATE.name, 'Disable');
  await admin.getByRole('row', { name: CANDIDATE.name }).getByText('Disabled').waitFor();
  await candidate.goto(server.url);
  await heading(candidate, 'Sign in').waitFor();
});

step('nothing left the origin, nothing broke the policy', () => {
  assert.deepEqual(browser.trouble, []);
});

// Tab until the control with this name has the focus, as somebody without a mouse would.
async function tabTo(page, name) {
  for (let presses = 0; presses < 40; presses += 1) {
    await page.keyboard.press('Tab');
    const text = await page.evaluate(() => document.activeElement?.textContent?.trim());
    if (text === name) return;
  }
  assert.fail(`${name} cannot be reached with the Tab key`);
}
