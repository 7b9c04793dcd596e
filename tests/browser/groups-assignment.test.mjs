// An assignment is previewed, emailed, reworded beside a colleague's edit, and copied.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { apiOf } from './api.mjs';
import { Browser } from './browser.mjs';
import { request } from './call.mjs';
import { button, PASSWORD, see, story } from './hiring.mjs';
import { MailServer } from './mail-server.mjs';
import { Server } from './server.mjs';

const AD = 'Warehouse supervisor\n\nRequirements\n- Attention to detail\n- Teamwork';
const POINT = 'I named a product.';
const mail = new MailServer();
const server = new Server();
const pages = {};
const step = story(pages);
let browser, page, call, spring, autumn;

const field = (name) => page.getByRole('textbox', { name });
const says = (text) => page.getByText(text).first().waitFor();
const assignmentOf = async ({ id }) => (await call('GET', `/groups/${id}/assignments`)).items[0];

async function choose(action) {
  await button(page, 'More for this assignment').click();
  await button(page, action).click();
}

function join(display_name, email) {
  const account = { token: spring.join_url.split('#')[1], display_name, email, password: PASSWORD };
  return request(server.url, 'POST', '/groups/join/account', account);
}

before(async () => {
  await mail.start();
  browser = await Browser.open(await server.start());
  page = pages.coach = await browser.person();
  call = apiOf(page, server.url);

  const account = { display_name: 'Ruth Owen', email: 'ruth@example.org', password: PASSWORD };
  const organisation = { organisation: 'Wharfedale', purpose: 'practice' };
  await call('POST', '/setup', { token: server.setupLink().split('#')[1], ...organisation, ...account });
  const smtp = { host: '127.0.0.1', port: Number(mail.port), security: 'none' };
  await call('PUT', '/admin/mail', { ...smtp, from: 'careers@example.org' });
  spring = await call('POST', '/groups', { name: 'Spring' });
  autumn = await call('POST', '/groups', { name: 'Autumn' });

  await join('Ben Cole', 'ben@example.org');
  const { access_token } = await join('Zoe Hart', 'zoe@example.org');
  const [, token] = (await mail.read('zoe@example.org', /Confirm/)).plain.match(/confirm#(\S+)/);
  await request(server.url, 'POST', '/me/email/confirm', { token }, access_token);
});

after(async () => {
  await browser?.close();
  await server.remove();
  mail.stop();
});

step('key points survive a reload and a corrected question, and the email has a preview', async () => {
  await page.goto(`${server.url}/groups/${spring.id}`);
  await button(page, 'New assignment').click();
  await field('Title').fill('Week 1');
  await field('Questions').fill('1. Why our bakry?\n2. What drives you?');
  await page.getByText('Key points', { exact: true }).click();
  await button(page, 'Change key points of question 1').click();
  await page.getByLabel('My own points').check();
  await field('Key points, one per line').fill(POINT);
  await button(page, 'Use these points').click();

  await page.reload();
  await button(page, 'New assignment').click();
  await field('Questions').fill('1. Why our bakery?\n2. What drives you?');
  await page.getByRole('heading', { name: 'Why our bakery?' }).waitFor();
  await page.getByText('Add a job ad').click();
  await field('Job ad').fill(AD);
  await button(page, 'Preview').click();
  await page.getByRole('dialog', { name: 'What members see' }).getByText('What drives').waitFor();
  await page.keyboard.press('Escape');

  await page.getByLabel('Email it to members').check();
  await page.getByRole('list', { name: '1 member gets the email' }).getByText('Zoe Hart').waitFor();
  await says('Has not confirmed their address');
  await see(browser, page, 'assignment-new', { dark: true });
  await button(page, 'Set assignment').click();
  await mail.read('zoe@example.org', /New assignment: Week 1/);
});

step('a rewording keeps the one that was saved meanwhile', async () => {
  const { id, title, questions } = await assignmentOf(spring);
  await page.goto(`${server.url}/assignments/${id}`);
  await choose('Edit assignment');
  await field('Question 1').fill('Why this bakery?');
  await call('PUT', `/assignments/${id}`, { title, questions: [questions[0], 'What moves you?'] });

  await button(page, 'Save').click();
  await says('Question 2: What moves you?');
  await button(page, 'Save').click();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
});

step('a reminder shows who gets it, and a copy has all the content', async () => {
  await button(page, 'Remind 2').click();
  await says('1 member gets the email');
  await button(page, 'Remind them').click();
  await mail.read('zoe@example.org', /Reminder/);

  await choose('Copy to a group');
  await page.getByLabel('Due date').fill('2099-10-01');
  await button(page, 'Copy assignment').click();
  await says('Copied to Autumn.');

  const { questions, key_points, ad } = await assignmentOf(autumn);
  assert.deepEqual(questions, ['Why this bakery?', 'What moves you?']);
  assert.deepEqual([key_points[0].points, ad], [[POINT], AD]);
});
