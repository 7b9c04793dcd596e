// People's own data: taken away, erased; and for the admin rules, holds and receipts.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { MailServer } from './mail-server.mjs';
import { chooseAction } from './menu.mjs';
import { editDetails, openSettings, positionAction } from './pipeline-steps.mjs';
import * as room from './room-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const ADMIN = { name: 'Amara Osei', email: 'amara@example.org', password: 'a quiet river at dawn' };
const SAM = { name: 'Sam Reyes', email: 'sam@example.org', password: 'seven lanterns by the sea' };

const mail = new MailServer();
const server = new Server();
let browser;
let key;
let sam;

before(async () => {
  await Promise.all([mail.start(), server.start()]);
  browser = await Browser.open(server.url);
  const token = server.setupLink().split('#').at(-1);
  const login = await call('POST', '/api/v1/setup', {
    token,
    organisation: 'Lighthouse',
    display_name: ADMIN.name,
    email: ADMIN.email,
    password: ADMIN.password,
  });
  key = login.access_token;
  const smtp = { host: '127.0.0.1', port: Number(mail.port), security: 'none' };
  await call('PUT', '/api/v1/admin/mail', { ...smtp, from: 'jobs@example.org' }, key);
  const { name, ...rest } = SAM;
  sam = await call('POST', '/api/v1/people', { ...rest, display_name: name, role: 'candidate' }, key);
});

after(async () => {
  await browser?.close();
  await server.remove();
  mail.stop();
});

async function call(method, path, body, token) {
  const headers = { 'Content-Type': 'application/json' };
  if (token) headers.Authorization = `Bearer ${token}`;
  const response = await fetch(server.url + path, { method, headers, body: body && JSON.stringify(body) });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.status === 204 ? null : response.json();
}

const emailedToken = async (email, subject) => /http\S+#(\S+)/.exec((await mail.read(email, subject)).plain)[1];

async function apply(position, name, email) {
  await call('PUT', `/api/v1/positions/${position}/application-page`, { enabled: true }, key);
  await call('POST', '/api/v1/applications', { position_id: position, name, email });

  const body = new FormData();
  body.set('token', await emailedToken(email, /application/i));
  body.set('file', new Blob(['Baker']), 'cv.txt');
  const response = await fetch(`${server.url}/api/v1/applications/confirm`, { method: 'POST', body });
  assert.equal(response.status, 201);
}

// Creates an account on a group's join page, and confirms its address.
async function joinGroup(account) {
  const group = await call('POST', '/api/v1/groups', { name: `Class of ${account.display_name}` }, key);
  const form = { ...account, token: group.join_url.split('#').at(-1) };
  const { access_token } = await call('POST', '/api/v1/groups/join/account', form);
  const token = await emailedToken(account.email, /confirm/i);
  await call('POST', '/api/v1/me/email/confirm', { token }, access_token);
}

async function releaseNewest() {
  const holds = await call('GET', '/api/v1/admin/holds', undefined, key);
  await fetch(`${server.url}/api/v1/admin/holds/${holds.items[0].id}`, {
    method: 'DELETE',
    headers: { Authorization: `Bearer ${key}` },
  });
}

async function signedIn({ email, password }, next, prepare) {
  const page = await browser.person();
  await prepare?.(page);
  await page.goto(`${server.url}/signin?next=${next}`);
  await page.getByLabel('Email').fill(email);
  await page.getByLabel('Password', { exact: true }).fill(password);
  await page.getByRole('button', { name: 'Sign in', exact: true }).click();
  return page;
}

// A draft, which is the person's, and a preference, which is the device's.
function leaveTraces(page) {
  return page.evaluate(() => {
    localStorage.setItem('greenroom.draft.1', '"I led the night shift"');
    localStorage.setItem('greenroom.aloud', 'true');
  });
}

const storedKeys = (page) =>
  page.evaluate(() => Object.keys(localStorage).filter((name) => /draft|aloud/.test(name)));

step('signing out removes drafts from the browser', async () => {
  // The page arrives after the menu was opened, and must not close it.
  let arrive;
  const opened = new Promise((resolve) => (arrive = resolve));
  const page = await signedIn(SAM, '/data', (tab) =>
    tab.route(/DataPage.*\.js/, (route) => opened.then(() => route.continue())),
  );
  await page.getByRole('button', { name: `Account menu for ${SAM.name}` }).click();
  const download = page.getByRole('link', { name: 'Download my data' });
  assert.equal(await download.count(), 0);
  arrive();
  await download.waitFor();
  await leaveTraces(page);
  await page.getByRole('button', { name: 'Sign out', exact: true }).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Sign out' }).click();
  await page.getByRole('button', { name: 'Sign in', exact: true }).waitFor();
  assert.deepEqual(await storedKeys(page), ['greenroom.aloud']);
});

step('an admin sets rules and holds what must stay', async () => {
  const page = await signedIn(ADMIN, '/privacy');
  await page.getByText('No legal holds.').waitFor();
  await browser.look(page, 'privacy-empty');
  await page.getByLabel('Practice interviews').fill('1x');
  await page.getByRole('button', { name: 'Save rules' }).click();
  await page.getByText('Enter a whole number of days, or leave this empty.').waitFor();
  await page.getByLabel('Practice interviews').fill('365');
  await page.getByRole('button', { name: 'Save rules' }).click();
  // They are obeyed at once, so that what goes is named first.
  await page.getByText('Practice interviews that ended more than 365 days ago').waitFor();
  await page.getByRole('button', { name: 'Save and erase' }).click();
  await page.getByText('Retention rules saved.').first().waitFor();
  await page.getByRole('button', { name: 'Place legal hold' }).click();
  await page.getByLabel('Person’s email address').fill(SAM.email);
  await page.getByLabel('Reason').fill('Case 7');
  await page.getByRole('dialog').getByRole('button', { name: 'Place legal hold' }).click();
  await page.getByRole('listitem').filter({ hasText: 'Case 7' }).getByText(SAM.name).waitFor();
  await browser.look(page, 'privacy');
});

step('closing says that no period applies, and a task leads the admin to choose one', async () => {
  const { id } = await call('POST', '/api/v1/positions', { title: 'Night baker' }, key);
  const candidates = [{ name: 'Ada Okafor', email: 'ada@example.net' }];
  await call('POST', `/api/v1/positions/${id}/candidates`, { candidates }, key);

  const page = await signedIn(ADMIN, `/positions/${id}`);
  await positionAction(page, 'Close position');
  await page.getByText('1 application will be kept indefinitely').waitFor();
  await page.getByRole('radio', { name: 'Later' }).check();
  await page.getByRole('dialog').getByRole('button', { name: 'Close position' }).click();
  await page.getByRole('dialog').waitFor({ state: 'hidden' });

  await page.getByRole('link', { name: /^Today/ }).click();
  await page.getByRole('link', { name: 'Choose a period' }).click();
  await page.getByText('1 application is erased later.').waitFor();
  await browser.look(page, 'privacy-period');
  await page.getByRole('button', { name: 'Use 180 days' }).click();
  await page.getByRole('dialog').getByText('No application is erased now.').waitFor();
  await page.getByRole('button', { name: 'Save and erase' }).click();
  await page.getByText('Retention rules saved.').first().waitFor();

  await page.goto(`${server.url}/positions/${id}`);
  await openSettings(page);
  await page.getByText('your organisation’s period applies: 180 days').waitFor();
  await page.getByText('1 application will be deleted on').waitFor();
  await browser.look(page, 'position-deletion-date');
});

step('a recruiter corrects the name on the application of a member, who keeps their own', async () => {
  const group = await call('POST', '/api/v1/groups', { name: 'Spring' }, key);
  const { access_token } = await call('POST', '/api/v1/auth/login', { email: SAM.email, password: SAM.password });
  await call('POST', '/api/v1/groups/join', { token: group.join_url.split('#').at(-1) }, access_token);
  const recruiter = { email: 'mia@example.org', password: 'nine herons over the marsh' };
  const mia = await call('POST', '/api/v1/people', { ...recruiter, display_name: 'Mia', role: 'manager' }, key);
  const rounds = [{ id: 'first', title: 'Screen', minutes: 30, interviewers: [mia.id] }];
  const { id } = await call('POST', '/api/v1/positions', { title: 'Night baker', rounds }, key);
  await apply(id, 'Samuel Reys', SAM.email);
  const receipt = await emailedToken(SAM.email, /received/i);
  await call('POST', '/api/v1/applications/own/claim', { token: receipt }, access_token);

  const page = await signedIn(recruiter, `/candidates/${sam.id}`);
  await editDetails(page);
  const dialog = page.getByRole('dialog');
  assert.equal(await dialog.getByLabel('Email', { exact: true }).isEditable(), true, 'it changes no account');
  await dialog.getByLabel('Name', { exact: true }).fill('Samuel Reyes');
  await browser.look(page, 'correct-name');
  await dialog.getByRole('button', { name: 'Save' }).click();
  await page.getByRole('heading', { name: 'Samuel Reyes' }).waitFor();
  assert.equal((await call('GET', '/api/v1/me', undefined, access_token)).display_name, SAM.name);
});

step('somebody who is not held takes their data and goes', async () => {
  const page = await signedIn(SAM, '/data');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Download my data' }).click(),
  ]);
  assert.match(download.suggestedFilename(), /^greenroom-.*\.zip$/);
  await browser.look(page, 'data');
  await page.getByRole('button', { name: 'Erase my account' }).click();
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'Erase everything' }).click();
  await dialog.getByText(`Type ${SAM.email} exactly as shown.`).waitFor();
  await dialog.getByRole('listitem').filter({ hasText: 'Night baker' }).waitFor();
  await browser.look(page, 'data-open-applications');
  await dialog.getByLabel(`Type ${SAM.email} to confirm`).fill(SAM.email);
  await dialog.getByRole('button', { name: 'Erase everything' }).click();
  await dialog.getByText('Your data is under a legal hold.').waitFor();
  assert.equal(await dialog.getByRole('button', { name: 'Erase everything' }).count(), 0);
  await browser.look(page, 'data-held');

  await releaseNewest();
  await leaveTraces(page);
  await dialog.getByRole('button', { name: 'Close' }).click();
  await page.getByRole('button', { name: 'Erase my account' }).click();
  await dialog.getByLabel(`Type ${SAM.email} to confirm`).fill(SAM.email);
  await dialog.getByRole('button', { name: 'Erase everything' }).click();
  await page.getByText('Your data has been erased').waitFor();
  assert.deepEqual(await storedKeys(page), ['greenroom.aloud']);
  await browser.look(page, 'data-erased');
  await page.getByRole('button', { name: 'Done' }).click();
  await page.getByRole('button', { name: 'Sign in', exact: true }).waitFor();
  const people = await call('GET', '/api/v1/people', undefined, key);
  assert.ok(!people.items.some((person) => person.id === sam.id));
});

step('an admin erases somebody who asks for it, once no hold keeps them', async () => {
  const noor = { email: 'noor@example.org', display_name: 'Noor Haddad', role: 'candidate' };
  const { id } = await call('POST', '/api/v1/people', noor, key);
  await call('POST', '/api/v1/admin/holds', { person_id: id, reason: 'Case 8' }, key);
  const page = await signedIn(ADMIN, '/people');
  await page.getByRole('row', { name: ADMIN.name }).waitFor();
  assert.equal(await page.getByRole('row', { name: 'Noor' }).count(), 0, 'only staff are listed');
  await page.getByLabel('Search people').fill('noor');
  await chooseAction(page, 'Noor Haddad', 'Erase…');
  const dialog = page.getByRole('dialog');
  const erase = dialog.getByRole('button', { name: 'Erase Noor Haddad' });
  await erase.click();
  await dialog.getByText(`Type ${noor.email} exactly as shown.`).waitFor();
  await dialog.getByLabel(`Type ${noor.email} to confirm`).fill(noor.email);
  await erase.click();
  await dialog.getByRole('link', { name: 'Legal holds' }).waitFor();
  await browser.look(page, 'people-erase');
  await releaseNewest();
  await erase.click();
  await page.getByText('Noor Haddad was erased.').first().waitFor();
  assert.equal(await page.evaluate(() => document.activeElement.type), 'search');
  assert.equal(await page.getByRole('row', { name: /Noor Haddad/ }).count(), 0);
});

step('the erasure dialog warns of a second account with the same address', async () => {
  const first = { email: 'ida@example.org', display_name: 'Ida Berg', password: SAM.password };
  await call('POST', '/api/v1/people', { ...first, role: 'observer' }, key);
  await joinGroup({ ...first, display_name: 'Ida', password: ADMIN.password });

  const page = await signedIn(first, '/data');
  await page.getByRole('button', { name: 'Erase my account' }).click();
  await page.getByRole('dialog').getByText('A second account or application').waitFor();
  await browser.look(page, 'data-second-account');
});

step('a coach erases the row of an erased member who had a nickname', async () => {
  const bobby = { email: 'rz@example.org', display_name: 'Bobby', password: SAM.password };
  const group = await call('POST', '/api/v1/groups', { name: 'Careers 101' }, key);
  const path = `/api/v1/groups/${group.id}`;
  await call('POST', `${path}/invitations`, { text: `Robert Zwickel <${bobby.email}>\nLi Wei <lw@example.org>` }, key);
  await call('POST', '/api/v1/groups/join/account', { ...bobby, token: group.join_url.split('#').at(-1) });

  const page = await signedIn(bobby, '/data');
  await page.getByRole('button', { name: 'Erase my account' }).click();
  await page.getByText('it stays until a coach has checked it').waitFor();
  await page.getByLabel(`Type ${bobby.email} to confirm`).fill(bobby.email);
  await browser.look(page, 'data-class-row');
  await page.getByRole('button', { name: 'Erase everything' }).click();
  await page.getByText('Your data has been erased').waitFor();

  const coach = await signedIn(ADMIN, `/groups/${group.id}`);
  const check = coach.getByRole('button', { name: 'Check the class list' });
  await check.click();
  await coach.getByRole('checkbox', { name: /Robert Zwickel/ }).check();
  await browser.look(coach, 'group-list-check');
  await coach.getByRole('button', { name: 'Erase 1 row' }).click();
  await check.waitFor({ state: 'detached' });
  const { items } = await call('GET', `${path}/table`, undefined, key);
  assert.deepEqual(items.map((row) => row.display_name), ['Li Wei']);
});

step('a member who applied before joining opens the interview from their home page', async () => {
  const zoe = { email: 'zoe@example.org', display_name: 'Zozo', password: SAM.password };
  const admin = await call('GET', '/api/v1/me', undefined, key);
  const rounds = [{ id: 'first', title: 'Screen', minutes: 30, interviewers: [admin.id] }];
  const { id } = await call('POST', '/api/v1/positions', { title: 'Miller', rounds }, key);
  await apply(id, 'Zoe Adler', zoe.email);
  const receipt = await emailedToken(zoe.email, /received/i);
  await joinGroup(zoe);

  const { items } = await call('GET', `/api/v1/positions/${id}/pipeline`, undefined, key);
  const time = { starts_at: new Date(Date.now() + 300_000).toISOString(), time_zone: 'Etc/UTC' };
  const appointment = { ...time, candidate: items[0].person_id, round: 'first' };
  await call('POST', `/api/v1/positions/${id}/interviews`, appointment, key);

  // Her account has a nickname, so it is told of the application and does not get it unasked.
  const page = await signedIn(zoe, '/data');
  await page.getByRole('button', { name: 'Erase my account' }).click();
  await page.getByRole('dialog').getByText('under another name has this email address').waitFor();
  await browser.look(page, 'data-other-name');
  await page.goto(`${server.url}/application#${receipt}`);
  await page.getByText('You are signed in as Zozo.').waitFor();
  await browser.look(page, 'application-claim');
  await page.getByRole('button', { name: 'Add to my account' }).click();
  await page.getByText('This application now belongs to your account.').first().waitFor();

  await page.goto(server.url);
  await page.getByRole('link', { name: /Miller/ }).click();
  await room.agree(page);
  await page.reload();
  await page.getByRole('checkbox', { name: 'Transcribe what I say', checked: true }).waitFor();
  await room.join(page);
  await room.chat(page, 'Good morning');
  await page.getByText('Good morning').first().waitFor();
  await browser.look(page, 'applied-first-room');
});
