// From a pasted job ad to a published position, and the kit editor. The ad is model-written.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { apiOf } from './api.mjs';
import { Browser } from './browser.mjs';
import { request } from './call.mjs';
import { button, heading, link, PASSWORD, see } from './hiring.mjs';
import { MailServer } from './mail-server.mjs';
import { giveLegalDetails } from './pipeline-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const CLOSES = new Date(Date.now() + 30 * 86_400_000).toISOString().slice(0, 10);
const AD = `Warehouse supervisor

Responsibilities
- Plan rotas for peak weeks
- Oversee stock control and cycle counts
- Keep picking and packing on schedule
- Uphold health and safety on every shift

Requirements
- Experience of leading a team
- Confident with Excel
- Good communication skills

Closing date: ${CLOSES}`;
const LIST = 'Safety\n1. When did you last\nstop a job?\n2. Who checks you?\nCare\n3. Why nights?';
const mail = new MailServer();
const server = new Server();
let browser, page, dialog;

const api = async (path) => (await page.request.get(`${server.url}/api/v1${path}`)).json();
const control = (name) => page.getByRole('button', { name }).first();
const group = (name) => page.getByRole('group', { name, exact: true });
const questions = (within = page) => within.locator('[data-question] .text').allInnerTexts();

before(async () => {
  await Promise.all([mail.start(), server.start()]);
  browser = await Browser.open(server.url);
  page = await browser.person();
  dialog = page.getByRole('dialog');
  page.on('dialog', (prompt) => prompt.accept());
  const token = server.setupLink().split('#').at(-1);
  const account = { display_name: 'Nora Adler', email: 'nora@example.org', password: PASSWORD };
  const data = { token, organisation: 'Fernhill Foods', ...account };
  assert.ok((await page.request.post(`${server.url}/api/v1/setup`, { data })).ok());
  await page.goto(`${server.url}/services`);
  await button(page, 'Set up email').click();
  await dialog.getByLabel('SMTP server').fill('127.0.0.1');
  await dialog.getByLabel('Encryption').selectOption('none');
  await dialog.getByLabel('Port').fill(mail.port);
  await dialog.getByLabel('Sender address').fill('jobs@example.org');
  await button(dialog, 'Test and save').click();
  await dialog.waitFor({ state: 'hidden' });
});

after(async () => {
  await browser?.close();
  await server.remove();
  mail.stop();
});

step('an ad becomes a published position within 15 actions, and reloads lose nothing', async () => {
  let actions = 0;
  await page.exposeFunction('countAction', () => (actions += 1));
  await page.addInitScript(() => {
    for (const type of ['pointerdown', 'keydown', 'input']) {
      window.addEventListener(type, () => window.countAction(), true);
    }
  });
  await page.reload();
  await link(page, 'Positions').click();
  await button(page, 'New position').click();
  await dialog.locator('textarea:focus').evaluate((field, text) => {
    field.value = text;
    field.dispatchEvent(new InputEvent('input', { bubbles: true }));
  }, AD);
  await page.reload();
  await page.waitForFunction(() => document.querySelector('input[name="title"]')?.value);
  await button(dialog, 'Draft the kit').click();
  await heading(page, 'Warehouse supervisor').waitFor();
  const uncovered = await page.getByText(/^Not covered yet/).first().innerText();
  await control(/^Add:/).click();
  await page.getByText(uncovered).waitFor({ state: 'hidden' });
  await control(/^Swap: .*delegated/).click();
  await control(/^Swap: .*delegated/).waitFor({ state: 'hidden' });
  const chosen = await questions();
  await page.reload();
  await control(/^Add:/).waitFor();
  await see(browser, page, 'kit-from-ad', { dark: true });
  await button(page, 'Publish').click();
  await dialog.getByText(/^Applications close at the end of/).waitFor();
  await button(dialog, 'Publish position').click();
  await giveLegalDetails(page);
  await page.getByText('its application page are published').first().waitFor();
  console.log(`actions from the ad to the position: ${actions}`);
  assert.ok(actions > 0 && actions <= 15);

  const path = new URL(page.url()).pathname;
  const { rounds, kit_id } = await api(path);
  assert.deepEqual(rounds.map(({ format }) => format ?? 'video'), ['phone', 'video']);
  assert.deepEqual((await api(`/kits/${kit_id}`)).questions.map(({ text }) => text), chosen);
  assert.equal((await api(`${path}/application-page`)).closing.date, CLOSES);
  const visitor = await browser.person();
  await visitor.goto(await page.getByLabel('Link to the page').inputValue());
  await visitor.getByText('Plan rotas for peak weeks').waitFor();
});

step('another role exchanges the drafted questions, and keeps edits over a reload', async () => {
  await page.goto(`${server.url}/positions`);
  await button(page, 'New position').click();
  await dialog.locator('textarea:focus').fill(AD.replace('Warehouse supervisor', 'Yard keeper'));
  await page.waitForFunction(() => document.querySelector('input[name="title"]')?.value);
  await button(dialog, 'Draft the kit').click();
  await page.getByText('No role was matched').waitFor();
  await page.getByText('can see the built-in questions').waitFor();

  const role = page.getByLabel('Nearest role');
  await role.selectOption('driver');
  await page.locator('[data-question] .text', { hasText: 'driving licences' }).click();
  await page.locator('[data-question] [name$=".minutes"]:visible').fill('9');
  await control(/^Remove: .*want this job/).click();
  await page.reload();
  assert.equal(await role.inputValue(), 'driver');

  await role.selectOption('warehouse');
  await control(/^Swap: .*pick and pack/).waitFor();
  const asked = (await questions()).join('\n');
  assert.match(asked, /driving licences/);
  assert.doesNotMatch(asked, /vehicle|want this job/);

  await control(/^Remove: .*pick and pack/).click();
  const kept = (await questions()).sort();
  await role.selectOption('driver');
  await control(/^Swap: .*vehicle/).waitFor();
  await page.reload();
  await role.selectOption('warehouse');
  await page.getByText('Role changed.').first().waitFor();
  assert.deepEqual((await questions()).sort(), kept);
});

step('a pasted list is reordered and published without typing a rating level', async () => {
  await page.goto(`${server.url}/kits/new`);
  await page.getByLabel('Title').fill('Porter');
  await button(page, 'Create kit').click();
  await page.getByLabel('Type a question').fill(LIST);
  await page.getByRole('list', { name: 'Preview' }).getByText('Safety').waitFor();
  await browser.look(page, 'kit-pasted');
  await button(page, 'Add 3 questions').click();
  await control(/^Drag.*stop a job/).press('ArrowDown');
  await page.keyboard.press('ArrowDown');
  assert.deepEqual(await questions(group('Care')), ['When did you last stop a job?', 'Why nights?']);
  await control(/^Drag.*Why nights/).dragTo(group('Safety').getByRole('heading'));
  await button(page, 'Remove: Why nights?').click();
  await button(page, 'Undo').click();
  assert.deepEqual(await questions(group('Safety')), ['Why nights?', 'Who checks you?']);
  await button(page, 'Swap: Why nights?').click();
  await page.getByLabel('Search all questions').fill('unsafe');
  await control(/^Use: .*noticed something unsafe/).click();
  await button(page, 'Publish').click();
  await button(dialog, 'Publish version 1').click();
  await link(page, 'Use for a position').waitFor();
  assert.match((await api('/kits/porter')).questions[0].text, /unsafe/);
});

step('an imported list gets the same standard levels', async () => {
  await link(page, 'All kits').click();
  await button(page, 'Import').click();
  await dialog.getByLabel('Or paste the text').fill('Baker\n1. How hot?\n2. How long?');
  await button(dialog, 'Validate').click();
  await button(dialog, 'Publish').click();
  await group('General').getByText('Standard rating levels').waitFor();
});

step('the draft for a restricted position is hidden from other managers', async () => {
  await link(page, 'Positions').click();
  await button(page, 'New position').click();
  await dialog.locator('input[name="title"]').fill('Head of finance');
  await dialog.getByText('Language and access').click();
  await dialog.getByLabel('Restrict to the hiring team').check();
  await button(dialog, 'Draft the kit').click();
  await heading(page, 'Head of finance').waitFor();

  const account = { email: 'ben@example.org', password: PASSWORD };
  const manager = { ...account, display_name: 'Ben', role: 'manager' };
  await apiOf(page, server.url)('POST', '/people', manager);
  const { access_token } = await request(server.url, 'POST', '/auth/login', account);
  const seen = await request(server.url, 'GET', '/kits', undefined, access_token);
  assert.match(JSON.stringify(await api('/kits')), /Head of finance/);
  assert.doesNotMatch(JSON.stringify(seen), /Head of finance/);
});
