// The pipeline of the position that `greenroom demo` creates: its table, bulk actions and rounds.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, heading, link, see, story } from './hiring.mjs';

const LAPTOP = { width: 1366, height: 768 };
const pages = {};
const step = story(pages);
let demo;
let browser;
let page;
let position;

before(async () => {
  const variables = Object.entries(process.env).filter(([name]) => !name.startsWith('GREENROOM_'));
  const options = { env: Object.fromEntries(variables), stdio: ['ignore', 'pipe', 'inherit'] };
  demo = spawn(process.env.GREENROOM_BIN, ['demo'], options);
  let admin;
  for await (const line of createInterface({ input: demo.stdout })) {
    position ??= /http\S+\/positions\/\S+/.exec(line)?.[0];
    admin = /^(\S+@\S+) +(\S+) +admin/.exec(line);
    if (admin) break;
  }
  browser = await Browser.open(position);
  page = pages.admin = await browser.person();
  await page.setViewportSize(LAPTOP);
  await page.goto(position);
  await page.getByLabel('Email').fill(admin[1]);
  await page.getByLabel('Password', { exact: true }).fill(admin[2]);
  await button(page, 'Sign in').click();
  await heading(page, 'Senior backend engineer').waitFor();
});

after(async () => {
  await browser?.close();
  if (demo?.kill('SIGINT')) await once(demo, 'exit');
});

const rows = () => page.locator('[data-candidate]');
const row = (name, stage) => page.locator(`[data-stage="${stage}"]`).filter({ hasText: name });
const found = (text) => page.getByText(`${text} candidates`, { exact: true }).waitFor();
const dialog = () => page.getByRole('dialog');

// Calls the API as the signed-in person.
const api = (method, path, body) =>
  page.evaluate(
    async ([method, path, body]) => {
      const csrf = /csrf=([^;]+)/.exec(document.cookie)[1];
      const headers = { 'Content-Type': 'application/json', 'X-CSRF-Token': csrf };
      const response = await fetch(`/api/v1${path}`, { method, headers, body });
      if (!response.ok) throw new Error(await response.text());
      return response.json();
    },
    [method, path, JSON.stringify(body)],
  );

step('the demo has a candidate at every stage, and a laptop shows many at once', async () => {
  await found('14 of 14');
  const stages = await rows().evaluateAll((all) => all.map((one) => one.dataset.stage));
  assert.equal(new Set(stages).size, 11);
  const inView = (all) =>
    all.filter((one) => one.getBoundingClientRect().bottom <= innerHeight).length;
  assert.ok((await rows().evaluateAll(inView)) >= 6);
  const opens = new URL(await link(page, 'Amélie Roux').getAttribute('href'), position);
  assert.match(opens.pathname, /^\/candidates\/[\w-]{36}$/);
  assert.equal(opens.searchParams.get('position'), position.split('/').at(-1));
  await see(browser, page, 'pipeline', { dark: true });
});

step('filters, order and pages survive a reload', async () => {
  const candidates = Array.from({ length: 20 }, (_, n) => ({ email: `zed${n + 10}@example.org` }));
  await api('POST', `${new URL(position).pathname}/candidates`, { candidates });
  await page.getByLabel('Search by name or email').fill('lucja');
  await found('1 of 34');
  await button(page, 'Rejected 2').click();
  await button(page, 'Clear filters').click();
  await found('34 of 34');
  await button(page, 'Name').click();
  await rows().nth(1).getByText('Ana Silva', { exact: true }).waitFor();
  await button(page, 'Next').click();
  await page.getByText('Showing 26 to 34').waitFor();
  await link(page, 'zed29').waitFor();
  await page.reload();
  await link(page, 'zed29').waitFor();
  await button(page, 'Previous').click();
});

step('selected candidates are exported, rejected and reinstated', async () => {
  await page.getByLabel('Select Amélie Roux').check();
  await page.getByLabel('Select Priya Raman').check();
  await see(browser, page, 'pipeline-selected');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    link(page, 'Export selected').click(),
  ]);
  assert.equal(download.suggestedFilename(), 'senior-backend-engineer-candidates.xlsx');
  assert.equal(readFileSync(await download.path()).subarray(0, 2).toString(), 'PK');
  await button(page, 'Reject').click();
  await dialog().getByText('1 interview will be cancelled.').waitFor();
  await see(browser, page, 'pipeline-reject');
  await button(dialog(), 'Reject 2 candidates').click();
  await page.getByText('2 candidates were rejected.').waitFor();
  await row('Amélie Roux', 'rejected').getByText('Before interview').waitFor();
  await button(page, 'Reinstate Priya Raman').click();
  await row('Priya Raman', 'to_schedule').waitFor();
});

step('a no-show is recorded, and scheduled again together with another candidate', async () => {
  await page.getByRole('button', { name: /^More\s*actions for Jonas Weber/ }).click();
  await button(page, 'Mark as no-show').click();
  await button(dialog(), 'Mark Jonas Weber as no-show').click();
  await row('Jonas Weber', 'no_show').waitFor();
  await page.getByLabel('Select Jonas Weber').check();
  await page.getByLabel('Select Priya Raman').check();
  await button(page, 'Schedule 2').click();
  const day = new Date(Date.now() + 7 * 86_400_000).toISOString().slice(0, 10);
  await dialog().getByLabel('Date', { exact: true }).fill(day);
  for (const [time, then] of [['09:00', 'Schedule Priya Raman next'], ['11:00', 'Done']]) {
    await dialog().getByLabel('Time', { exact: true }).fill(time);
    await button(dialog(), 'Schedule').click();
    await button(dialog(), then).click();
  }
  await row('Jonas Weber', 'scheduled').getByText('Technical', { exact: true }).waitFor();
  await row('Priya Raman', 'scheduled').waitFor();
  await button(page, 'Clear selection').click();
});

step('a round gets its own kit and moves, and a newer version of the kit is adopted', async () => {
  const { competencies, questions } = await api('GET', '/kits/customer-success-manager');
  const kit = { id: 'values', title: 'Values', role: 'Any', competencies, questions };
  await api('POST', '/kits', kit);
  await button(page, 'Edit rounds').click();
  await button(page, 'Add a round').click();
  await page.getByLabel('Kit', { exact: true }).last().selectOption('Values');
  await button(page, 'Move up: Round 3').click();
  await see(browser, page, 'pipeline-rounds');
  await button(page, 'Save rounds').click();
  await row('Kwame Mensah', 'to_schedule').getByText('Round 3').waitFor();
  await row('Chidi Okafor', 'offer').getByText('Technical', { exact: true }).waitFor();

  await button(page, 'Edit job description').click();
  await page.getByRole('textbox', { name: /^Job description/ }).fill('Remote <b>first</b>');
  await button(page, 'Save job description').click();
  await page.locator('p').getByText('Remote <b>first</b>').waitFor();
  await api('PUT', '/kits/values', { ...kit, description: 'Revised' });
  await page.reload();
  await button(page, 'Use version 2 for new interviews').click();
  await page.getByText('Kit: Values, version 2').waitFor();
});
