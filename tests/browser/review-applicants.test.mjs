// Review applicants: one key for each, Undo, a colleague's opinion, and the steps that follow.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, PASSWORD, PHONE, see } from './hiring.mjs';
import { MailServer } from './mail-server.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';
import { signIn } from './visit.mjs';

const PDF = readFileSync(new URL('../documents/two-columns.pdf', import.meta.url));
const NAMES = ['Ada', 'Bo', 'Cy', 'Dee', 'Eli'];
const QUESTION = 'Can you work nights?';
const pages = {};
const ids = {};
const mail = new MailServer();
let server;
let browser;
let page;
let bearer;
let position;

async function api(method, path, body) {
  const isForm = body instanceof FormData;
  const headers = { ...(!isForm && { 'Content-Type': 'application/json' }), ...bearer };
  const init = { method, headers, body: isForm ? body : JSON.stringify(body) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  const text = await response.text();
  assert.ok(response.ok, `${path}: ${text}`);
  return text && JSON.parse(text);
}

async function apply(position_id, name) {
  const email = `${name.toLowerCase()}@example.org`;
  await api('POST', '/applications', { position_id, name, email });
  const { plain } = await mail.read(email, /Complete your application/);
  const form = new FormData();
  form.append('token', /http\S+#(\S+)/.exec(plain)[1]);
  form.append('answers', JSON.stringify([{ question: QUESTION, answer: name === 'Eli' ? 'No' : 'Yes' }]));
  if (name === 'Ada') form.append('file', new Blob([PDF]), 'cv.pdf');
  else form.append('file', new Blob([`${name}\nExperience\nForklift driver <b>on nights</b>.`]), 'cv.txt');
  await api('POST', '/applications/confirm', form);
}

const rows = async () => (await api('GET', `${position}/pipeline?sort=name`)).items;
const stages = async () => (await rows()).map((row) => row.stage).join(' ');
const shows = (name, on = page) => on.getByRole('heading', { name, exact: true, level: 2 }).waitFor();
// Deciding pauses for a moment when the next applicant appears.
const canDecide = () => page.getByRole('button', { name: 'Shortlist', exact: true, disabled: false }).waitFor();

// Runs in the page. Presses R as soon as this applicant is shown.
function rejectOnSight(name) {
  new MutationObserver((_, observer) => {
    if (document.querySelector('#applicant-name')?.textContent !== name) return;
    observer.disconnect();
    document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'r', bubbles: true }));
  }).observe(document.body, { childList: true, subtree: true });
}

// Runs in the page, where no pause of the test can come between two letters.
function typeWord(word) {
  for (const key of word) {
    document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true, cancelable: true }));
  }
}

async function press(key, next) {
  if (key === 's' || key === 'r') await canDecide();
  await page.keyboard.press(key);
  await shows(next);
}

async function visit(name, url, device) {
  const own = (pages[name] = await browser.person(device));
  await own.goto(url);
  await own.getByLabel('Email').fill(`${name}@example.org`);
  await own.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(own, 'Sign in').click();
  return own;
}

async function followQuestion(name) {
  const { plain } = await mail.read(`${name}@example.org`, /asks you about/);
  return visit(name, /http\S+review\?candidate=[\w-]+/.exec(plain)[0], { viewport: PHONE, hasTouch: true });
}

before(async () => {
  await mail.start();
  server = new Server({
    GREENROOM_MAIL_HOST: '127.0.0.1',
    GREENROOM_MAIL_PORT: mail.port,
    GREENROOM_MAIL_SECURITY: 'none',
    GREENROOM_MAIL_FROM: 'jobs@example.org',
  });
  await server.start();
  const { access_token, person } = await api('POST', '/setup', {
    token: server.setupLink().split('#')[1],
    organisation: 'Pennine Foods',
    email: 'amara@example.org',
    display_name: 'Amara Okafor',
    password: PASSWORD,
  });
  bearer = { Authorization: `Bearer ${access_token}` };
  for (const [email, display_name] of [['martin@example.org', 'Martin Voss'], ['mara@example.org', 'Mara Ruiz']]) {
    await api('POST', '/people', { email, display_name, role: 'manager', password: PASSWORD });
  }
  const ivan = { email: 'ivan@example.org', display_name: 'Ivan Petrov', role: 'interviewer', password: PASSWORD };
  const interviewers = [person.id, (await api('POST', '/people', ivan)).id];
  const rounds = [{ id: 'first', title: 'Phone screen', minutes: 30, interviewers }];
  const { id } = await api('POST', '/positions', { title: 'Warehouse supervisor', rounds });
  position = `/positions/${id}`;
  const questions = [{ text: QUESTION, kind: 'yes_no' }];
  await api('PUT', `${position}/application-page`, { enabled: true, description: 'Lead a shift.', questions });
  for (const name of NAMES) await apply(id, name);
  for (const row of await rows()) ids[row.display_name] = row.person_id;
  browser = await Browser.open(server.url);
  page = pages.recruiter = await browser.person();
  await signIn(page, server.url, '/positions');
});

after(async () => {
  await browser?.close();
  await server?.remove();
  mail.stop();
});

step('the queue passes over what a colleague has open, and offers it again once their tab is closed', async () => {
  const mara = await visit('mara', `${server.url}${position}/review`);
  await shows('Ada', mara);
  await page.goto(`${server.url}${position}/review`);
  await shows('Bo');
  await mara.keyboard.press('j');
  await shows('Cy', mara);
  for (const next of ['Dee', 'Eli', 'End of the list']) await press('j', next);
  await page.getByText('Mara Ruiz is still reviewing 1 applicant.').waitFor();
  await button(page, 'Review 4 still undecided').waitFor();

  await button(page, 'Open anyway').click();
  await page.getByText('Mara Ruiz also has this application open.').waitFor();
  for (const next of ['Dee', 'Eli', 'End of the list']) await press('j', next);
  await mara.close({ runBeforeUnload: true });
  delete pages.mara;
  await page.waitForFunction(
    () => dispatchEvent(new Event('focus')) && document.body.innerText.includes('Review 5 still undecided'),
    null,
    { polling: 200 },
  );
});

step('another application and a duplicate are named, and words typed in the viewer decide nothing', async () => {
  const rounds = [{ id: 'first', title: 'Trial shift', minutes: 60 }];
  const { id } = await api('POST', '/positions', { title: 'Night packer', rounds });
  await api('POST', `/positions/${id}/candidates`, { csv: 'Ada <ada@example.org>\nAda <ada@example.net>' });
  await api('PUT', `/positions/${id}/pipeline/marks`, { people: [ids.Ada], kept: true });
  const { people } = await api('GET', `/positions/${id}/pipeline/ids?q=example.net`);
  const form = new FormData();
  form.append('file', new Blob([PDF]), 'resume.pdf');
  await api('PUT', `/candidates/${people[0]}/cv`, form);

  const answers = JSON.stringify([{ question: QUESTION, any_of: ['Yes'] }]);
  await page.goto(`${server.url}${position}/review?${new URLSearchParams({ answers })}`);
  await page.getByText(/Possible duplicate\s+Night packer.*same name and file/s).waitFor();
  await page.getByText(/Also applied\s+Night packer.*kept in mind/s).waitFor();
  await browser.accessible(page, 'related applications');

  await page.locator('#review-cv:focus').waitFor();
  for (const word of ['Hort', 'retail']) {
    await page.evaluate(typeWord, word);
    await canDecide();
    await page.keyboard.press('Escape');
  }
  assert.equal(await stages(), 'new new new new new');
});

step('one key decides and moves on, and a held or repeated key counts once', async () => {
  const lists = [];
  page.on('request', (request) => /\/pipeline(\/ids)?\?/.test(request.url()) && lists.push(request.url()));
  await press('s', 'Bo');
  await canDecide();
  await page.evaluate(rejectOnSight, 'Cy');
  await page.keyboard.down('r');
  await shows('Cy');
  await canDecide();
  await page.keyboard.down('r');
  await page.keyboard.up('r');
  await press('j', 'Dee');
  assert.equal(await stages(), 'to_schedule rejected new new new');
  assert.deepEqual(lists, []);
});

step('the place, the filter and the steps to undo survive a reload', async () => {
  await page.reload();
  await shows('Dee');
  await page.getByText('4 of 4').waitFor();
  for (const name of ['Cy', 'Bo', 'Ada']) await press('u', name);
  assert.equal(await stages(), 'new new new new new');
});

step('a search is highlighted, and typing a mention decides nothing', async () => {
  await page.getByRole('searchbox').pressSequentially('forklift');
  await press('Enter', 'Bo');
  await page.locator('mark').getByText('Forklift').waitFor();
  await page.keyboard.type('@Mar');
  await page.getByRole('option', { name: 'Martin Voss' }).waitFor();
  await browser.accessible(page, 'colleague picker');
  await page.keyboard.type('a\n');
  await page.keyboard.type('or @Martin, @Josh: worth a call?');
  await page.getByText('Mara Ruiz and Martin Voss will be asked.').waitFor();
  await page.keyboard.press('Enter');
  await page.getByText(/Asked Mar/).waitFor();
  await page.getByText('Nobody will be told for @Josh').waitFor();
  await see(browser, page, 'review-applicants', { dark: true });
  await page.keyboard.press('Escape');
  assert.equal(await stages(), 'new new new new new');
});

step('a failed request stays on the applicant, and keys are dropped while one is under way', async () => {
  let release;
  const typed = new Promise((resolve) => (release = resolve));
  await page.route('**/pipeline/status', (route) => typed.then(() => route.abort()));
  await page.keyboard.type('rjs');
  release();
  await page.getByRole('alert').getByText('The change to Bo was not confirmed.').waitFor();
  await page.unrouteAll();
  await shows('Bo');
  await press('s', 'Cy');
  assert.equal(await stages(), 'new to_schedule new new new');
});

step('neither a key nor Undo overwrites a newer decision', async () => {
  await api('PUT', `${position}/pipeline/status`, { people: [ids.Bo, ids.Cy], status: 'rejected' });
  await canDecide();
  await page.keyboard.press('s');
  await page.getByText('Cy has already been rejected').waitFor();
  await page.keyboard.press('s');
  await press('u', 'Bo');
  await page.getByText('Bo was changed elsewhere').waitFor();
  await press('j', 'Dee');
  assert.equal(await stages(), 'new rejected rejected new new');
});

step('the colleague replies with one tap, although the applicant is no longer new', async () => {
  const martin = await followQuestion('martin');
  await button(martin, 'Worth a call').tap();
  await martin.getByText('Amara Okafor asks you').waitFor({ state: 'detached' });
  await button(martin, 'More actions').tap();
  await button(martin, 'Keep in mind').tap();
  await martin.locator('.badge', { hasText: 'Keep in mind' }).waitFor();
  const { opinions } = (await rows())[1];
  assert.equal(opinions.find((one) => one.display_name === 'Martin Voss').opinion, 'yes');
});

step('Shortlist sends a typed question first, the interviewer replies, and the asker hears it', async () => {
  await page.getByLabel('Comment', { exact: true }).fill('@Ivan enough years on nights?');
  await page.getByText('Ivan Petrov gets access to this applicant’s documents').waitFor();
  await page.route('**/comments', (route) => route.fulfill({ status: 500 }), { times: 1 });
  await button(page, 'Shortlist').click();
  await page.getByText('Send your comment first').waitFor();
  assert.equal(await stages(), 'new rejected rejected new new');
  await button(page, 'Shortlist').click();
  await shows('End of the list');

  const ivan = await followQuestion('ivan');
  await ivan.getByText('Forklift driver').waitFor();
  await ivan.getByLabel('Comment', { exact: true }).fill('Four is plenty.');
  await see(browser, ivan, 'asked-applicant');
  await button(ivan, 'Worth a call').tap();
  await ivan.getByText('You replied').first().waitFor();
  await ivan.goto(`${server.url}${position}/review?candidate=${ids.Ada}`);
  await ivan.getByText('No open question here').waitFor();

  await mail.read('amara@example.org', /Ivan Petrov replied about Dee/);
  const today = await page.context().newPage();
  await today.goto(server.url);
  const task = today.locator('[data-task="reply"]', { hasText: /about Dee.*Worth a call.*Four is plenty/s });
  await task.getByRole('button', { name: /Dismiss/ }).click();
  await task.waitFor({ state: 'detached' });
  const read = today.waitForResponse('**/unread-replies/*');
  await today.locator('[data-task="reply"]', { hasText: 'Martin Voss' }).getByRole('link').click();
  await read;
  assert.equal((await api('GET', '/me/today')).replies, undefined);
  await today.close();
  await press('u', 'Dee');
});

step('the end leads to those who are left, the rejection emails and the invitations', async () => {
  await press('j', 'End of the list');
  await button(page, 'Review 1 left for later').click();
  await shows('Dee');
  await press('s', 'End of the list');
  await button(page, 'Review 2 outside this filter').click();
  await shows('Ada');
  await press('s', 'Eli');
  await press('r', 'All applicants are reviewed');
  await button(page, 'Tell 3 rejected').click();
  await button(page, 'Send 3 emails').click();
  await button(page, 'Tell 3 rejected').waitFor({ state: 'detached' });
  await button(page, 'Invite 2 shortlisted').click();
  await page.getByRole('dialog').getByText('Ada and Dee').waitFor();
});
