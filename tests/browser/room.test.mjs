// First impressions and the live room: the welcome page, the navigation, Today, the console on a
// laptop, a manager who observes, and the notes and transcript in the debrief.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser, resize } from './browser.mjs';
import { button, heading, link, PASSWORD, story } from './hiring.mjs';
import { assertNoStaffCode, watchScripts } from './scripts.mjs';
import { Server } from './server.mjs';

const LAPTOP = { width: 1366, height: 768 };
const PHONE = { width: 390, height: 844 };
const MEETING = 'https://meet.example.org/ward-4';
const NOTE = 'Called the doctor herself.';
const ANSWER = 'I called the doctor at once and told the family myself. '.repeat(12).trim();
const DAY_MS = 86_400_000;

const server = new Server();
const pages = {};
const people = {};
const step = story(pages);
let browser;
let interview;
let candidateScripts;

async function call(who, method, path, body) {
  const headers = { 'Content-Type': 'application/json' };
  if (who) headers.Authorization = `Bearer ${people[who].token}`;
  const init = { method, headers, ...(body ? { body: JSON.stringify(body) } : {}) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  const text = await response.text();
  assert.ok(response.ok, `${method} ${path}: ${text}`);
  return JSON.parse(text);
}

async function addPerson(who, role, display_name) {
  const account = { email: `${who}@example.org`, password: PASSWORD };
  const { id } = await call('admin', 'POST', '/people', { ...account, display_name, role });
  people[who] = { id, token: (await call(null, 'POST', '/auth/login', account)).access_token };
}

async function signIn(who, path) {
  const page = (pages[who] = await browser.person());
  if (who === 'noor') candidateScripts = watchScripts(page);
  await resize(page, LAPTOP);
  await page.goto(`${server.url}/signin?next=${encodeURIComponent(path)}`);
  await page.getByLabel('Email').fill(`${who}@example.org`);
  assert.doesNotMatch(await page.locator('body').innerText(), /sudo/);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
  return page;
}

// Screenshots on a laptop and a phone, with an accessibility check and no sideways scrolling.
async function look(page, name, colorScheme = 'light') {
  const path = (size) => new URL(`./shots/room-${name}-${size}.png`, import.meta.url).pathname;
  await page.emulateMedia({ colorScheme });
  await page.screenshot({ path: path('laptop'), fullPage: true });
  await browser.accessible(page, name);
  await resize(page, PHONE);
  await page.screenshot({ path: path('phone'), fullPage: true });
  const width = await page.evaluate(() => document.documentElement.scrollWidth);
  assert.ok(width <= PHONE.width, `${name} scrolls sideways`);
  await page.setViewportSize(LAPTOP);
  await page.emulateMedia({ colorScheme: 'light' });
  assert.deepEqual(browser.trouble, []);
}

// The share of an element that neither the window nor a scrolling parent cuts off.
const visibleShare = (locator) =>
  locator.evaluate(
    (element) =>
      new Promise((resolve) => {
        new IntersectionObserver(([entry]) => resolve(entry.intersectionRatio)).observe(element);
      }),
  );

before(async () => {
  await server.start();
  browser = await Browser.open(server.url);
  const token = server.setupLink().split('#').at(-1);
  const admin = { email: 'admin@example.org', display_name: 'Amara Osei', password: PASSWORD };
  const body = { ...admin, token, organisation: 'Harbour Hospital Foundation Trust' };
  people.admin = { token: (await call(null, 'POST', '/setup', body)).access_token };
});

after(async () => {
  await browser?.close();
  await server.remove();
});

step('the welcome page says what is off and leads to hiring and administration', async () => {
  const admin = await signIn('admin', '/people?welcome');
  for (const feature of ['email', 'speech', 'content_model']) {
    await admin.locator(`[data-feature="${feature}"]`).getByText('Off', { exact: true }).waitFor();
  }
  for (const name of ['Insights', 'Practise', 'Help']) await link(admin, name).waitFor();
  const sidebar = await admin.getByRole('banner').boundingBox();
  assert.ok(sidebar.width < 220, 'a long organisation name does not widen the sidebar');
  await look(admin, 'welcome');
  await link(admin, 'Set up speech').click();
  await admin.waitForFunction(() => document.activeElement?.id === 'models');
  await link(admin, 'Set up email').waitFor();
  await look(admin, 'status');
  await link(admin.getByRole('navigation', { name: 'Administration' }), 'Audit log').click();
  await heading(admin, 'Audit log').waitFor();
  await admin.goto(`${server.url}/people?welcome`);
  await link(admin, 'Create a position').click();
  await admin.getByRole('dialog').getByLabel('Title').waitFor();
  await admin.context().close();
});

step('Today lists each interview once, at its own time', async () => {
  await addPerson('marta', 'manager', 'Marta Keller');
  await addPerson('ilse', 'interviewer', 'Ilse Brandt');
  await addPerson('noor', 'candidate', 'Noor Haddad');
  const schedule = async (title, at) => {
    const when = { scheduled_at: at.toISOString(), place: MEETING };
    const body = { kind: 'live', title, kit_id: 'nurse-or-carer', ...when };
    return (await call('ilse', 'POST', '/interviews', body)).id;
  };
  const nextWeek = new Date(Date.now() + 7 * DAY_MS);
  await schedule('Day nurse', nextWeek);
  interview = await schedule('Night nurse', new Date(Date.now() + 600_000));
  const member = { person_id: people.noor.id, part: 'candidate' };
  await call('ilse', 'POST', `/interviews/${interview}/members`, member);
  const ilse = await signIn('ilse', '/');
  const day = nextWeek.toLocaleDateString('en-GB', { dateStyle: 'medium', timeZone: 'UTC' });
  await ilse.getByRole('listitem').filter({ hasText: 'Day nurse' }).getByText(day).waitFor();
  assert.equal(await ilse.getByRole('listitem').filter({ hasText: 'Night nurse' }).count(), 1);
  await look(ilse, 'today');
});

step('the question, key points, notes, transcript and meeting link fit a laptop', async () => {
  const { ilse } = pages;
  const noor = await signIn('noor', `/rooms/${interview}`);
  await button(noor, 'I agree').click();
  await ilse.getByRole('link', { name: /^Open interview/ }).click();
  await button(ilse, 'Start').click();
  await button(ilse, 'Ask the first question').click();
  await noor.getByLabel('Your answer').fill(ANSWER);
  await button(noor, 'Send').click();
  await ilse.getByText(ANSWER).waitFor();
  const note = ilse.getByLabel('Note on this question');
  await note.fill(NOTE);
  await button(ilse, 'Save note').click();
  await ilse.getByRole('log').getByText(NOTE).waitFor();
  const { kit } = await call('ilse', 'GET', `/interviews/${interview}/kit`);
  const [{ text, looks_for }] = kit.questions;
  for (const locator of [
    ilse.getByRole('heading', { name: text }),
    ilse.getByText(looks_for.at(-1)),
    note,
    ilse.getByRole('log').getByText(NOTE),
    button(ilse, 'Next question'),
    link(ilse, 'Open meeting link'),
    link(noor, 'Open meeting link'),
  ]) {
    assert.ok((await visibleShare(locator)) > 0.95, `${locator} is cut off`);
  }
  assert.equal(await ilse.evaluate(() => document.documentElement.scrollHeight), LAPTOP.height);
  assert.equal(await link(noor, 'Open meeting link').getAttribute('href'), MEETING);
  await look(ilse, 'console');
});

step('a manager reads the interview, and everyone sees them once they join', async () => {
  const { ilse, noor } = pages;
  const marta = await signIn('marta', `/rooms/${interview}`);
  await marta.getByText(ANSWER).waitFor();
  assert.equal((await call('ilse', 'GET', `/interviews/${interview}`)).members.length, 2);
  assert.equal(await marta.getByText(NOTE).count(), 0);
  await look(marta, 'overview');
  await button(marta, 'Join as an observer').click();
  for (const page of [ilse, noor]) await page.getByText('Observing: Marta Keller').waitFor();
  await link(marta, 'Open meeting link').waitFor();
  await ilse.locator('summary').getByText('Your scorecard').click();
  await ilse.getByLabel('Private note').waitFor();
  await look(ilse, 'scoring', 'dark');
  await look(noor, 'candidate');
  await button(marta, 'Stop observing').click();
  await noor.getByText('Observing: Marta Keller').waitFor({ state: 'detached' });
  await assertNoStaffCode(candidateScripts, ['Room', 'SignIn']);
});

step('the debrief and its printout have the notes and the transcript', async () => {
  const { marta } = pages;
  const path = `/interviews/${interview}`;
  await call('ilse', 'POST', `${path}/finish`, {});
  await marta.goto(`${server.url}/rooms/${interview}`);
  await link(marta, 'Go to the debrief').click();
  await marta.getByRole('heading', { name: 'Waiting for scorecards' }).waitFor();
  await marta.getByText(ANSWER).waitFor();
  assert.equal(await marta.getByText(NOTE).count(), 0);
  const { kit } = await call('ilse', 'GET', `${path}/kit`);
  const ratings = kit.competencies.map(({ id }) => ({ competency: id, rating: 2, evidence: 'E' }));
  const card = { ratings, recommendation: 'no', private_note: 'For my eyes only' };
  await call('ilse', 'PUT', `${path}/scorecards/me`, card);
  await call('ilse', 'POST', `${path}/scorecards/me/submit`, {});
  await marta.reload();
  await marta.getByRole('log').getByText(NOTE).waitFor();
  const colours = await marta.locator('[data-recommendation]').evaluateAll((all) => {
    return all.map((one) => getComputedStyle(one).getPropertyValue('--recommendation'));
  });
  assert.equal(new Set(colours).size, 4);
  await look(marta, 'debrief');
  await marta.emulateMedia({ media: 'print' });
  const printed = await marta.locator('main').innerText();
  assert.ok(printed.includes(NOTE) && printed.includes(ANSWER) && !printed.includes('my eyes'));
});
