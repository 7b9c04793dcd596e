// The ways into a practice: a kit, a job ad, own questions, today's plan. Also the CV and Progress.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser, resize } from './browser.mjs';
import { boxOf } from './layout.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const LOGIN = { email: 'admin@example.org', password: 'a quiet river at dawn' };
const AD =
  'Warehouse supervisor\n\nYour tasks\n- Plan the shifts of twelve pickers\n\nRequirements\n' +
  '- 3 years of experience in stock control\n- Attention to detail\n- We offer 30 days of holiday';
const CV = 'Nora Adler\n\nExperience\n\nHarbour Freight, Picker, 2019 to 2023\nCounted the stock.';
const ANSWER =
  'Last year a count showed forty boxes too few. I recounted the shelf and traced the deliveries ' +
  'myself, and I found them under a wrong label. Since then we check each label twice.';
const DOCUMENTS = new URL('../documents/', import.meta.url).pathname;

let server;
let browser;
let page;
let token;

const button = (name) => page.getByRole('button', { name, exact: true });
const link = (name) => page.getByRole('link', { name, exact: true });
const tile = (name) => page.getByRole('button', { name: new RegExp(`^${name}`) });
const open = (path) => page.goto(server.url + path);

async function call(method, path, body) {
  const headers = { 'Content-Type': 'application/json' };
  if (token) headers.Authorization = `Bearer ${token}`;
  const init = { method, headers, body: body && JSON.stringify(body) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  assert.ok(response.ok, `${method} ${path}: ${response.status}`);
  return response.status === 204 ? null : response.json();
}

// The API path of the practice whose room opens.
async function openedPractice() {
  await page.waitForURL('**/rooms/*');
  return `/interviews/${page.url().split('/').at(-1)}`;
}

async function questionsOf(practice) {
  return (await call('GET', practice)).questions.map(({ text }) => text);
}

// A finished practice with one answer, of which the person has ticked one key point.
async function finishPractice() {
  const { id } = await call('POST', '/me/practices', { style: 'coached', kit_id: 'any-job' });
  const path = `/interviews/${id}`;
  const [{ question_id }] = (await call('POST', `${path}/start`, {})).questions;
  const { answer_id } = await call('POST', `${path}/answers`, { question_id, text: ANSWER });
  await call('PUT', `${path}/answers/${answer_id}/claims/0`);
  await call('POST', `${path}/finish`, {});
  return id;
}

before(async () => {
  server = new Server();
  await server.start();
  const setup = { token: server.setupLink().split('#').at(-1), organisation: 'Lighthouse' };
  token = (await call('POST', '/setup', { ...setup, display_name: 'Nora', ...LOGIN })).access_token;
  browser = await Browser.open(server.url);
  page = await browser.person();
  await open('/signin?next=/progress');
  await page.getByLabel('Email').fill(LOGIN.email);
  await page.getByLabel('Password', { exact: true }).fill(LOGIN.password);
  await button('Sign in').click();
});

after(async () => {
  await browser?.close();
  await server?.remove();
});

step('a search finds a role, one click starts it, and Recent resumes it', async () => {
  await page.getByRole('heading', { name: 'Nothing to show yet' }).waitFor();
  await link('Start practising').click();
  await page.getByText('Feedback is for answers in English.').waitFor();
  const search = page.getByRole('searchbox', { name: 'Search roles' });
  for (const [word, role] of [
    ['software', 'Backend engineer'],
    ['plumber', 'Skilled trades'],
    ['forklift', 'Warehouse'],
    ['astronaut', 'Any job'],
    ['developer', 'Frontend engineer'],
    ['accountant', 'Accounts and office'],
  ]) {
    await search.fill(word);
    await tile(role).waitFor();
    assert.equal(await tile('Nurse').count(), 0, word);
  }
  await page.getByRole('radio', { name: 'Mock interview' }).check();
  await tile('Accounts and office').dblclick();
  const practice = await openedPractice();
  const { items } = await call('GET', '/me/practices');
  assert.deepEqual(
    items.map(({ style, kit_id }) => [style, kit_id]),
    [['mock', 'accounts-office']],
  );

  await page.goBack();
  assert.equal(await search.inputValue(), 'accountant');
  await search.clear();
  await page.getByRole('radio', { name: 'Coached' }).check();
  await tile('All roles').click();
  await tile('Teacher').waitFor();
  await link('Accounts and office Resume').click();
  assert.equal(await openedPractice(), practice);
});

step('own questions and the weakest areas start from the menu', async () => {
  await open('/practise');
  await page.getByRole('radio', { name: 'Mock interview' }).check();
  await button('More ways to practise').click();
  await button('Your own questions').click();
  await button('Start practice').click();
  await page.getByText('Enter at least one question.').waitFor();
  await page.getByLabel('Questions, one per line').fill('Why us?\n\n  Why now?\n');
  await button('Start practice').click();
  assert.deepEqual(await questionsOf(await openedPractice()), ['Why us?', 'Why now?']);
  assert.equal((await call('GET', '/me/practices')).items[0].style, 'mock');
  assert.equal((await call('GET', '/me/questions')).counts.own, 2);

  await page.goBack();
  await page.getByRole('radio', { name: 'Coached' }).check();
  await button('More ways to practise').click();
  await button('Practise your weakest areas').click();
  assert.equal((await questionsOf(await openedPractice())).length, 1);
});

step('a CV is uploaded, edited and removed, and an unsent edit survives a reload', async () => {
  const text = page.getByRole('textbox', { name: 'CV text' });
  const file = page.getByLabel('Drop a file here');
  await open('/practise');
  await button('Add your CV').click();
  await file.setInputFiles(`${DOCUMENTS}one-column.pdf`);
  await page.getByText('one-column.pdf was imported.').waitFor();
  assert.match(await text.inputValue(), /Harbour Freight/);
  const damaged = { name: 'cv.pdf', mimeType: 'application/pdf', buffer: Buffer.from('%PDF-1.7') };
  await file.setInputFiles(damaged);
  await page.getByText(/damaged or incomplete/).waitFor();
  await browser.look(page, 'cv');

  await page.route('**/api/v1/me/context', (route) => route.fulfill({ status: 503 }));
  await text.fill(CV);
  await page.getByText('Not saved', { exact: true }).waitFor();
  await page.unroute('**/api/v1/me/context');
  await page.reload();
  await button('Your CV').click();
  await page.getByText('Saved', { exact: true }).waitFor();
  assert.equal((await call('GET', '/me/context')).cv_text, CV);
  await page.locator('summary', { hasText: 'Career history' }).click();
  await button('Confirm').click();
  await page.getByRole('dialog').getByText('You confirmed this history.').waitFor();

  await button('Remove CV').click();
  await button('Remove').click();
  await page.getByText('Your CV was removed.').first().waitFor();
  assert.equal((await call('GET', '/me/context')).cv_text, '');
  await assert.rejects(call('GET', '/me/cv'), /404/, 'the uploaded file is gone too');
  await call('PUT', '/me/context', { ...(await call('GET', '/me/context')), cv_text: CV });
});

step('an uncertain career history asks for a check until it is confirmed', async () => {
  const context = await call('GET', '/me/context');
  const cv_text =
    'WORK EXPERIENCE\n2021 - 2023\nPicker, Harbour Freight\nCounted the stock.\n' +
    '2017 - 2021\nACCOUNTS CLERK KETTLE FOODS\nPaid invoices.';
  await call('PUT', '/me/context', { ...context, cv_text });
  await open('/facts');
  await link('Check career history').waitFor();
  assert.equal(await page.getByText('ACCOUNTS CLERK').count(), 0);
  await browser.look(page, 'facts-uncertain');
  await link('Check career history').click();
  await page.getByText('Check title and employer').waitFor();
  await page.getByText('Check your CV').waitFor();
  await browser.look(page, 'cv-uncertain');
  await button('Confirm').click();
  await page.getByText('Check your CV').waitFor({ state: 'detached' });
  assert.equal(await page.getByText('Check title and employer').count(), 0);
  await call('PUT', '/me/context', context);
  await open('/practise');
});

step('career corrections survive Back, and a stale tab does not replace them', async () => {
  const context = await call('GET', '/me/context');
  const cv_text = 'WORK EXPERIENCE\n2017 - 2021\nACCOUNTS CLERK KETTLE FOODS\nPaid invoices.';
  await call('PUT', '/me/context', { ...context, cv_text });
  const storedRole = async () => (await call('GET', '/me/profile')).cv.stages[0].role.text;
  await open('/facts');
  const stale = await page.context().newPage();
  await stale.goto(page.url());
  await stale.getByRole('link', { name: 'Check career history' }).click();
  await stale.getByText('Check title and employer').waitFor();

  await link('Check career history').click();
  await tile('Remove ACCOUNTS').click();
  await button('Discard changes').click();
  await button('Discard').click();
  await tile('Edit ACCOUNTS').click();
  await page.getByLabel('Title', { exact: true }).fill('Bookkeeper');
  await page.goBack();
  await page.reload();
  await link('Check career history').click();
  await tile('Edit Bookkeeper').waitFor();
  await button('Confirm').click();
  await page.getByText('Check your CV').waitFor({ state: 'detached' });

  await stale.getByRole('button', { name: 'Confirm', exact: true }).click();
  await stale.getByText('There is a newer history').first().waitFor();
  assert.equal(await storedRole(), 'Bookkeeper');
  await browser.look(stale, 'career-conflict');
  await stale.getByRole('button', { name: 'Confirm this version' }).click();
  await stale.getByText('Check your CV').waitFor({ state: 'detached' });
  assert.equal(await storedRole(), 'ACCOUNTS CLERK');
  await stale.close();

  await tile('Remove Bookkeeper').click();
  await button('Confirm').click();
  await button('Load the newer version').click();
  await tile('Edit ACCOUNTS').click();
  await page.getByLabel('Title', { exact: true }).fill('Cashier');
  await button('Remove CV').click();
  await button('Remove').click();
  await page.getByText('Your CV was removed').first().waitFor();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /KETTLE/);
  await call('PUT', '/me/context', context);
  await open('/practise');
});

step('a pasted ad becomes a plan, whose questions are swapped, removed and started', async () => {
  const box = page.getByRole('textbox', { name: 'Job ad' });
  await box.fill('Hello');
  await button('Plan my interview').click();
  await page.getByRole('alert').waitFor();
  await page.reload();
  assert.equal(await box.inputValue(), 'Hello');
  await box.fill(AD);
  await button('Plan my interview').click();

  await page.getByRole('heading', { name: 'Warehouse supervisor' }).waitFor();
  const region = (name) => page.getByRole('region', { name });
  await region('Also prepare').getByText('The pay that you want', { exact: true }).waitFor();
  const rows = region('What they are likely to ask').locator('tbody tr');
  await rows.first().getByText('A team that you led', { exact: true }).waitFor();
  const shown = () => rows.locator('.question').allTextContents();
  const click = async (row, name) => {
    const text = (await shown())[row];
    await rows.nth(row).getByRole('button', { name: /^Actions for/ }).click();
    await rows.nth(row).getByRole('button', { name, exact: true }).click();
    await page.getByText(name === 'Swap' ? 'Question swapped.' : 'Question removed.').first().waitFor();
    await rows.getByText(text).waitFor({ state: 'detached' });
  };
  const role = page.getByLabel('Nearest role');
  assert.equal(await role.inputValue(), 'warehouse-supervisor');
  await role.selectOption('driver');
  await rows.getByText('driving licences').waitFor();
  await page.reload();
  assert.equal(await role.inputValue(), 'driver');
  const first = await shown();
  await browser.look(page, 'job-plan');
  await click(1, 'Swap');
  const swapped = await shown();
  assert.ok(!swapped.includes(first[1]));
  assert.ok(first.toSpliced(1, 1).every((question) => swapped.includes(question)));
  await click(2, 'Remove');
  await button('Undo').click();
  await rows.nth(swapped.length - 1).waitFor();
  await rows.getByText(swapped[2]).waitFor();
  assert.deepEqual(await shown(), swapped);

  await button('Choose from the ad').click();
  await page.getByLabel('experience in stock control').check();
  await browser.look(page, 'job-lines');
  await button('Save').click();
  await page.getByRole('rowheader', { name: 'experience in stock control' }).waitFor();

  const size = page.viewportSize();
  await resize(page, { width: 360, height: 640 });
  await page.reload();
  const { y, height } = await boxOf(button('Start'));
  assert.ok(y + height < 560, 'Start needs no scrolling');
  await button('Actions for Warehouse supervisor').click();
  await page.getByRole('button', { name: /^Practise \d+ questions in one go$/ }).click();
  const asked = await questionsOf(await openedPractice());
  assert.ok(swapped.every((question) => asked.includes(question)));
  assert.equal(asked.filter((question) => question.includes('“')).length, 1);
  await resize(page, size);
});

step('a need that the person lacks asks for the nearest thing, and the needs are edited', async () => {
  const [{ id }] = (await call('GET', '/me/job-ads')).items;
  const route = `/me/job-ads/${id}/needs`;
  const texts = ['Count stock in the freezer', 'Drive a forklift', 'Lead a night shift'];
  await call('PUT', route, { items: texts.map((text) => ({ text })) });
  await call('PUT', '/me/context', { cv_text: CV });
  await open(`/jobs/${id}`);
  const row = (name) => page.getByRole('row', { name });
  const dialog = page.getByRole('dialog');

  const choose = async (need, name) => {
    await row(need).getByRole('button', { name: /^Actions for/ }).click();
    await row(need).getByRole('button', { name, exact: true }).click();
  };
  const asked = await row(texts[1]).locator('.question').textContent();
  await choose(texts[1], 'I have no experience of this yet');
  await page.getByText(asked, { exact: true }).first().waitFor({ state: 'detached' });
  const kinds = async () => (await call('GET', route)).items.map(({ evidence }) => evidence?.kind);
  assert.equal((await kinds())[1], 'no_experience');

  await button('Choose from the ad').click();
  assert.ok(await dialog.getByLabel('experience in stock control').isDisabled(), 'three are ticked');
  await dialog.getByLabel(texts[1]).uncheck();
  await dialog.getByLabel('Or add one in your own words').fill('Train new pickers');
  await button('Save').click();
  await row('Train new pickers').waitFor();
  await button('Undo').click();
  await row(texts[1]).waitFor();
  assert.equal((await kinds())[1], 'no_experience');

  await choose(texts[1], 'Answer without a story');
  assert.match((await questionsOf(await openedPractice()))[0], /“Drive a forklift”/);
});

step('a saved ad is renamed and used again, and is deleted only after a confirmation', async () => {
  const [{ id }] = (await call('GET', '/me/job-ads')).items;
  await call('POST', '/me/questions', { texts: ['Why nights?'], job_id: id });
  const employer = (await call('GET', '/me/questions?view=job&q=want+this+job')).items[0].id;
  const story = { title: 'The harbour', facts: [{ text: 'The quiet.' }] };
  await call('POST', '/me/stories', { ...story, question_id: employer, job_id: id });
  await open('/jobs');
  await button('Actions for Warehouse supervisor').click();
  await button('Edit title').click();
  await page.getByLabel('Job title').fill('Night supervisor');
  await page.keyboard.press('Enter');
  await button('Actions for Night supervisor').click();
  await button('Delete').click();
  await page.getByRole('dialog').getByText('your stories about this employer').waitFor();
  await button('Cancel').click();
  await browser.accessible(page, 'saved ads');
  await link('Night supervisor').click();
  await page.getByRole('link', { name: /^Why this job.*Has a story/ }).waitFor();
  await page.getByText('Why nights?', { exact: true }).waitFor();

  await call('POST', '/me/job-ads', { title: 'Night supervisor', text: `Quay Foods\n${AD}` });
  await open('/jobs');
  const namesake = page.getByRole('row', { name: /Quay Foods.*Added: / });
  await namesake.getByRole('button', { name: /^Actions for/ }).click();
  await button('Delete').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await namesake.waitFor({ state: 'detached' });
  assert.equal((await call('GET', '/me/job-ads')).items.length, 1);
});

step('Progress shows a trend of three, folds practices with one title and deletes one', async () => {
  await open('/progress');
  const trend = page.getByRole('region', { name: 'Key points confirmed' });
  await page.getByRole('region', { name: 'Practices' }).waitFor();
  assert.equal(await trend.count(), 0, 'there is no empty chart');
  const [first, second, third] = [await finishPractice(), await finishPractice(), await finishPractice()];
  // The test server has no content model, so the totals are put into its response.
  const totals = {
    [first]: { confirmed: 1, claimed: 0, points: 4 },
    [second]: { confirmed: 2, claimed: 0, points: 4 },
    [third]: { confirmed: 3, claimed: 0, points: 4 },
  };
  let isComparable = () => true;
  await page.route('**/api/v1/me/practices?*', async (route) => {
    const json = await (await route.fetch()).json();
    for (const practice of json.items) {
      practice.totals = totals[practice.id] ?? null;
      practice.comparable = isComparable(practice.id);
    }
    await route.fulfill({ json });
  });
  for (let count = 0; count < 5; count += 1) {
    await call('POST', '/me/practices', { style: 'coached', kit_id: 'sales' });
  }
  await page.reload();
  await page.getByRole('img', { name: 'in 3 practices, from 25% to 75%' }).waitFor();
  const sales = page.getByRole('link', { name: /^Sales.* Resume$/ });
  assert.equal(await sales.count(), 1, 'practices with one title share a row');
  await page.getByRole('button', { name: /^\d+ earlier$/ }).first().click();
  await sales.nth(4).waitFor();
  await link('Accounts and office Resume').waitFor();
  assert.equal(await page.getByText(/score/i).count(), 0, 'there is no second scale');
  await browser.look(page, 'progress');

  isComparable = (id) => id !== second;
  await button('Actions for Accounts and office').click();
  await button('Delete practice').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Delete' }).click();
  await link('Accounts and office Resume').waitFor({ state: 'detached' });
  await trend.waitFor({ state: 'detached' });

  await page.unrouteAll({ behavior: 'wait' });
  await link('Practise').click();
  await page.getByRole('button', { name: /^(Start|Continue)$/ }).click();
  // The plan begins with a question that has no story yet.
  await page.getByText(/^A story for “/).first().waitFor();
});
