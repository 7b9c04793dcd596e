// A machine is lost in the middle of hiring, and its backup is restored at another address.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { after, before } from 'node:test';
import { apiOf } from './api.mjs';
import { Browser } from './browser.mjs';
import { request, until } from './call.mjs';
import { button, link, PASSWORD } from './hiring.mjs';
import { MailServer } from './mail-server.mjs';
import { chooseAction, openView } from './pipeline-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const HOUR_MS = 3_600_000;
const ADMIN = 'admin@example.org';
const MANAGER = 'manager@example.org';
const NAMES = {
  hired: 'Ada Okafor',
  told: 'Ben Carter',
  untold: 'Chloe Martin',
  withdrawn: 'Dev Patel',
  invited: 'Eva Novak',
};
// Makes the held rejections and the reminders due, as a night without a server does.
const A_DAY_LATER = `UPDATE decision_email SET send_at = at;
  UPDATE delivery SET again_at = at WHERE again_at IS NOT NULL;
  UPDATE invitation SET changed_at = changed_at - ${48 * HOUR_MS}`;

const [lost, restored] = [new Server(), new Server()];
const moved = new Server({ GREENROOM_PUBLIC_URL: 'http://lost.example.org' });
const mail = new MailServer();
const pages = {};
let browser;
let position;

const address = (key) => `${key}@example.net`;
const inHours = (hours) => new Date(Date.now() + hours * HOUR_MS).toISOString();
const waiting = (page, name, kind = '') => page.getByRole('checkbox', { name: new RegExp(`${kind} to ${name}`) });

async function signIn(email, path, server = restored) {
  const page = await browser.person();
  await page.goto(`${server.url}/signin?next=${path}`);
  await page.getByLabel(/^E-?mail/).fill(email);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
  return page;
}

async function confirm(page, action) {
  await button(page.getByRole('dialog'), action).click();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });
}

before(() => mail.start());
after(async () => {
  await browser?.close();
  await Promise.all([lost.remove(), restored.remove(), moved.remove()]);
  mail.stop();
});

step('the backup has three held rejections and two interviews', async () => {
  await lost.start();
  const setup = { token: lost.setupLink().split('#').at(-1), organisation: 'Lighthouse', display_name: 'Admin' };
  const owner = await request(lost.url, 'POST', '/setup', { ...setup, email: ADMIN, password: PASSWORD });
  const call = (method, path, body) => request(lost.url, method, path, body, owner.access_token);
  const smtp = { host: '127.0.0.1', port: Number(mail.port), security: 'none', from: 'rooms@example.org' };
  await call('PUT', '/admin/mail', smtp);

  await call('POST', '/people', { email: MANAGER, display_name: 'Noor Haddad', role: 'manager' });
  const [, token] = /\/invite#(\S+)/.exec((await mail.read(MANAGER, /./)).plain);
  await request(lost.url, 'POST', '/auth/accept', { token, password: PASSWORD });

  const rounds = [{ id: 'first', title: 'Screen', minutes: 30, interviewers: [(await call('GET', '/me')).id] }];
  position = `/positions/${(await call('POST', '/positions', { title: 'Night baker', rounds })).id}`;
  const candidates = Object.entries(NAMES).map(([key, name]) => ({ name, email: address(key) }));
  await call('POST', `${position}/candidates`, { candidates });
  const { items } = await call('GET', `${position}/pipeline`);
  const id = (key) => items.find((row) => row.display_name === NAMES[key]).person_id;

  const people = ['hired', 'told', 'untold'].map(id);
  await call('PUT', `${position}/pipeline/status`, { people, status: 'rejected' });
  const emails = people.map((person_id) => ({ person_id, subject: 'Your application', text: 'We are sorry.' }));
  await call('POST', `${position}/decision-emails`, { emails, send_at: inHours(12) });
  for (const [index, key] of ['withdrawn', 'invited'].entries()) {
    const interview = { candidate: id(key), round: 'first', starts_at: inHours(5 + index), time_zone: 'UTC' };
    await call('POST', `${position}/interviews`, interview);
    await mail.read(address(key), /./);
  }
  await until('the invitations to be recorded', async () => {
    const deliveries = await call('GET', '/admin/deliveries');
    return deliveries.items.filter(({ state }) => state === 'waiting').length === people.length;
  });

  const backup = await call('POST', '/admin/backups', {});
  await lost.kill();
  await restored.command('backup', 'restore', backup.path);
  const script = 'import sqlite3, sys; sqlite3.connect(sys.argv[1]).executescript(sys.argv[2])';
  execFileSync('python3', ['-c', script, join(restored.data, 'state.db'), A_DAY_LATER]);
  mail.emails.length = 0;
  browser = await Browser.open(await restored.start());
});

step('the admin sees what waits, and a manager is asked to repeat their changes', async () => {
  await mail.read(ADMIN, /./);
  await until('the reminders', async () => (await restored.command('backup', 'waiting')).includes(NAMES.invited));
  pages.admin = await signIn(ADMIN, '/backups');
  for (const name of Object.values(NAMES)) await waiting(pages.admin, name).waitFor();
  await browser.look(pages.admin, 'restore-waiting');

  pages.manager = await signIn(MANAGER, '/');
  await pages.manager.getByText(/^Greenroom was restored from a copy of/).waitFor();
  await browser.look(pages.manager, 'restore-manager');
});

step('a reinstatement and a withdrawal that are entered again take their emails off the list', async () => {
  const page = pages.admin;
  await page.goto(`${restored.url}${position}`);
  await openView(page, 'All');
  await chooseAction(page, 'Reinstate', NAMES.hired);
  await button(page, `Reinstate ${NAMES.hired}`).click();
  await page.getByText(`${NAMES.hired} was reinstated.`).first().waitFor();
  await chooseAction(page, 'Mark as withdrawn', NAMES.withdrawn);
  await confirm(page, `Mark ${NAMES.withdrawn} as withdrawn`);

  await page.goto(`${restored.url}/backups`);
  await waiting(page, NAMES.told, 'Rejection').waitFor();
  assert.equal(await waiting(page, NAMES.hired).count(), 0);
  assert.equal(await waiting(page, NAMES.withdrawn, 'reminder').count(), 0);

  await link(page, 'Legal holds').click();
  await button(page, 'Place legal hold').click();
  await page.getByLabel('Person’s email address').fill(address('told'));
  await page.getByLabel('Reason').fill('Case 7');
  await confirm(page, 'Place legal hold');
});

step('the admin takes out what the lost machine sent, and only the rest leaves', async () => {
  const page = pages.admin;
  await page.goto(`${restored.url}/backups`);
  await waiting(page, NAMES.told).check();
  await waiting(page, NAMES.withdrawn).check();
  await browser.look(page, 'restore-selected');
  await button(page, 'Mark as sent').click();
  await confirm(page, 'Mark as sent');
  assert.deepEqual(mail.emails.filter(({ to }) => to !== ADMIN), []);

  const late = await signIn(ADMIN, '/backups');
  await waiting(late, NAMES.untold).check();
  await button(late, 'Discard').click();

  await button(page, 'Resume').click();
  await button(page.getByRole('dialog'), 'Resume').waitFor();
  await browser.look(page, 'restore-resume');
  await confirm(page, 'Resume');
  await button(late.getByRole('dialog'), 'Discard').click();
  await late.getByRole('dialog').getByText('Nothing was taken out').waitFor();
  await mail.read(address('untold'), /Your application/);
  await mail.read(address('invited'), /^Reminder/);

  // The admin is the interviewer, and gets one too.
  await button(page, 'Email 2 new links').click();
  await mail.read(address('invited'), /./);
  const api = apiOf(page, restored.url);
  await until('an empty outbox', async () =>
    (await api('GET', '/admin/deliveries')).items.every(({ state }) => state !== 'waiting'),
  );

  const toCandidates = mail.emails.filter(({ to }) => to.endsWith('.net'));
  assert.deepEqual(toCandidates.map(({ to }) => to).sort(), ['invited', 'invited', 'untold'].map(address));
  for (const email of mail.emails) assert.ok(!email.plain.includes(lost.url), email.plain);
});

step('a public_url that still names the lost machine is shown before any email leaves', async () => {
  const backup = await apiOf(pages.admin, restored.url)('POST', '/admin/backups', {});
  await moved.command('backup', 'restore', backup.path);
  await browser.close();
  delete pages.admin;
  delete pages.manager;
  browser = await Browser.open(await moved.start());

  const page = await signIn(ADMIN, '/backups', moved);
  await page.getByText('Links in emails start with http://lost.example.org.').waitFor();
  await browser.look(page, 'restore-other-address');
});
