// A registry's list on a server without email: import, join, match, correct and import again.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, PASSWORD, see } from './hiring.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const LIST = `Careers 101, spring term

Student No.;Surname, Given;Email;Section;Programme
00417;Marsh, Chloé;chloe.marsh@students.wharfedale.example;A;Law
00023;Lee, Sam;sam.lee@students.wharfedale.example;A;Law
00981;Lee, Sam;sam.lee2@students.wharfedale.example;B;Art
01200;Abara Díaz, Zoe;;B;Art`;
const server = new Server();
let browser, group, page;

const row = (text) => page.locator('#term tbody tr', { hasText: text });
const dialog = () => page.getByRole('dialog');

async function choose(text, action) {
  await row(text).getByRole('button', { name: /^More for/ }).click();
  await row(text).getByText(action).click();
}

async function preview(list) {
  await button(page, 'Add people').click();
  await dialog().getByLabel('Names and email addresses').fill(list);
  await button(dialog(), 'Preview').click();
}

async function post(path, body, token) {
  const headers = { 'Content-Type': 'application/json' };
  if (token) headers.Authorization = `Bearer ${token}`;
  const init = { method: 'POST', headers, body: JSON.stringify(body) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  assert.ok(response.ok, path);
  return response.json();
}

before(async () => {
  browser = await Browser.open(await server.start());
  page = await browser.person();

  const account = { display_name: 'Ruth Owen', email: 'ruth@example.org', password: PASSWORD };
  const organisation = { organisation: 'Wharfedale', purpose: 'practice' };
  const data = { token: server.setupLink().split('#')[1], ...organisation, ...account };
  const setup = await page.request.post(`${server.url}/api/v1/setup`, { data });
  const token = (await setup.json()).access_token;
  group = await post('/groups', { name: 'Careers 101' }, token);
  for (const title of ['First interview', 'Teamwork stories', 'Mock for a job ad']) {
    await post(`/groups/${group.id}/assignments`, { title, questions: ['Why this job?'] }, token);
  }
  await page.goto(`${server.url}/groups/${group.id}`);
});

after(async () => {
  await browser?.close();
  await server.remove();
});

step('the preview shows numbers, and names the columns that are left out', async () => {
  await preview(LIST);
  await dialog().getByText('Not imported: Programme').waitFor();
  await dialog().getByRole('cell', { name: '00417', exact: true }).waitFor();
  await see(browser, page, 'class-list-preview');

  await button(dialog(), 'Add 4 people').click();
  await row('01200').waitFor();
  assert.match(await page.locator('#term tbody tr').first().innerText(), /^Zoe Abara Díaz/);
});

step('members get their rows, and a private address is matched by hand', async () => {
  for (const [display_name, email] of [
    ['chloe', 'chloe.marsh@students.wharfedale.example'],
    ['Sammy', 'sam.lee@students.wharfedale.example'],
    ['zoe', 'zoe.abara@home.example'],
  ]) {
    const token = group.join_url.split('#')[1];
    await post('/groups/join/account', { token, display_name, email, password: PASSWORD });
  }
  await page.reload();
  await row('not on the class list').waitFor();
  assert.equal(await page.locator('#term tbody tr').count(), 5);
  assert.equal(await page.getByText('Address not confirmed').count(), 0);
  await see(browser, page, 'class-list-table');

  await choose('not on the class list', 'Match to the class list');
  await dialog().getByRole('combobox').selectOption({ label: 'Zoe Abara Díaz, 01200' });
  await see(browser, page, 'class-list-match');
  await button(dialog(), 'Match').click();
  await row('not on the class list').waitFor({ state: 'detached' });

  await choose('01200', 'Unmatch this account');
  await row('not on the class list').waitFor();
  await button(page, 'Undo').click();
  await row('not on the class list').waitFor({ state: 'detached' });
});

step('a correction outlasts the next import, which says what changes', async () => {
  await choose('00417', 'Correct name or number');
  await dialog().getByLabel('Last name').fill('Marsh-Ode');
  await see(browser, page, 'class-list-correct');
  await button(dialog(), 'Save').click();
  await row('Chloé Marsh-Ode').waitFor();

  await preview(LIST.replace(/00981.*/, '00555;Young, Al;al@example.org;A;Art').replace(';;B', ';;C'));
  await dialog().getByText('Section was “B”.').waitFor();
  await dialog().getByText('1 person from the earlier list is not included').waitFor();
  await see(browser, page, 'class-list-again');
  await button(dialog(), 'Update the list').click();

  await row('Al Young').waitFor();
  assert.equal(await row('Chloé Marsh-Ode').count(), 1);
  await choose('00981', 'Remove from the list');
  await button(dialog(), 'Remove from the list').click();
  await row('00981').waitFor({ state: 'detached' });
});

step('a status that was unticked stays unticked in the next import', async () => {
  const people = [
    ['Ada Lane', 'ada@example.org', 'Enrolled'],
    ['Bo Chen', 'bo@example.org', 'Enrolled'],
    ['Cy Dunn', 'cy@example.org', 'Dropped'],
  ];
  const dropped = dialog().getByRole('checkbox', { name: 'Dropped (1)' });
  await preview([['Name', 'Email', 'Status'], ...people].join('\n'));
  await dropped.uncheck();
  await button(dialog(), 'Add 2 people').click();
  await row('Ada Lane').waitFor();

  await page.reload();
  people.push(['Di Ford', 'di@example.org', 'Enrolled']);
  await preview([['Name', 'Email', 'Status'], ...people].map((it) => it.toReversed()).join('\n'));
  await button(dialog(), 'Add 1 person').waitFor();
  assert.equal(await dropped.isChecked(), false);
  await see(browser, page, 'class-list-unticked');
  await dropped.check();
  await button(dialog(), 'Add 2 people').click();
  await row('Cy Dunn').waitFor();
});
