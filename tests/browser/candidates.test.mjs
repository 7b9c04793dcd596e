// The candidate page and search: find, correct, upload a CV as staff and as a guest, comment.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Browser } from './browser.mjs';
import { button, heading, PASSWORD, see } from './hiring.mjs';
import { editDetails, openTab } from './pipeline-steps.mjs';
import { Server } from './server.mjs';

const CV = new URL('../documents/two-columns.pdf', import.meta.url).pathname;
let server;
let browser;

before(async () => {
  server = new Server();
  await server.start();
  browser = await Browser.open(server.url, { full: true });
});

after(async () => {
  await browser?.close();
  await server?.remove();
});

async function call(token, method, path, body) {
  const headers = { 'Content-Type': 'application/json' };
  if (token) headers.Authorization = `Bearer ${token}`;
  const init = { method, headers, body: body && JSON.stringify(body) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

// An admin and a position whose first candidate has had one round and has another ahead.
async function seed() {
  const { access_token, person } = await call(null, 'POST', '/setup', {
    token: server.setupLink().split('#').at(-1),
    organisation: 'Lighthouse',
    display_name: 'Amara Okafor',
    email: 'amara@example.org',
    password: PASSWORD,
  });
  const api = (method, path, body) => call(access_token, method, path, body);
  const round = (id, title) => ({ id, title, minutes: 45, interviewers: [person.id] });
  const rounds = [round('screen', 'Phone screen'), round('site', 'On site')];
  const { id } = await api('POST', '/positions', { title: 'Night porter', rounds });
  const names = ['Łucja Dąbrowksa', ...Array.from({ length: 9 }, (_, n) => `Søren Holm ${n}`)];
  const candidates = names.map((name, n) => ({ name, email: `applicant${n}@example.org` }));
  await api('POST', `/positions/${id}/candidates`, { candidates });
  const candidate = (await api('GET', '/search?q=lucja')).candidates[0].id;
  const schedule = (round, days) => {
    const starts_at = new Date(Date.now() + days * 86_400_000).toISOString();
    const body = { candidate, round, starts_at, time_zone: 'Etc/UTC' };
    return api('POST', `/positions/${id}/interviews`, body);
  };
  const first = `/interviews/${(await schedule('screen', 0)).interview_id}`;
  await api('POST', `${first}/start`, {});
  await api('POST', `${first}/finish`, {});
  await api('PUT', `${first}/scorecards/me`, { recommendation: 'yes', summary: 'Calm at 3 a.m.' });
  await api('POST', `${first}/scorecards/me/submit`, {});
  await api('POST', `${first}/decision`, { outcome: 'advance', reason: 'Knows the work.' });
  const { letters } = await schedule('site', 3);
  return /\S+\/invite#\S+/.exec(letters[0].text)[0];
}

test('a candidate is found, sends a CV, and is corrected and commented on', async () => {
  const invitation = await seed();
  const guest = await browser.person();
  await guest.goto(invitation);
  await guest.locator('main .button.primary').click();
  await guest.getByRole('heading', { name: 'Share your CV' }).click();
  await guest.getByLabel('Upload CV').setInputFiles(CV);
  await guest.getByText('Your interviewers have two-columns.pdf.').waitFor();

  const page = await browser.person();
  await page.goto(`${server.url}/signin?next=/positions`);
  await page.getByLabel('Email').fill('amara@example.org');
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
  await page.getByRole('link', { name: '9 to schedule' }).waitFor();

  await page.keyboard.press('Control+k');
  await page.getByRole('combobox').fill('soren');
  await page.getByText('There are more results.').waitFor();
  await see(browser, page, 'search');
  await page.getByRole('combobox').fill('lucja');
  await page.getByRole('option', { name: /^Łucja/ }).waitFor();
  await page.keyboard.press('Enter');
  await heading(page, 'Łucja Dąbrowksa').waitFor();
  await page.getByText('Decision: Advance to the next round').waitFor();
  await page.locator('summary').getByText('Amara Okafor').click();
  await page.getByText('Calm at 3 a.m.').waitFor();
  await openTab(page, 'Profile');
  await page.getByRole('region', { name: /^Files of Łucja/ }).locator('canvas').waitFor();
  await page.getByText('Uploaded by the candidate').waitFor();
  await button(page, 'Show as text').click();
  await page.getByRole('article').getByText('Zoë Okafor').waitFor();
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    page.getByRole('link', { name: 'Download' }).click(),
  ]);
  assert.equal(download.suggestedFilename(), 'two-columns.pdf');

  await editDetails(page);
  const dialog = page.getByRole('dialog');
  await dialog.getByLabel('Name').fill('Łucja Dąbrowska');
  await dialog.getByLabel('Phone').fill('+48 22 555 0101');
  await dialog.getByLabel('Links').fill('her portfolio');
  await button(dialog, 'Save').click();
  await dialog.getByText('is not a web address').waitFor();
  await dialog.getByLabel('Links').fill('example.org/lucja');
  await button(dialog, 'Save').click();
  await heading(page, 'Łucja Dąbrowska').waitFor();

  await openTab(page, 'Activity');
  await page.getByRole('textbox', { name: 'Comment' }).fill('<b>Prefers</b> nights.');
  // The unsent comment survives a reload.
  await page.reload();
  await button(page, 'Add comment').click();
  await page.getByRole('listitem').getByText('<b>Prefers</b> nights.').waitFor();
  await see(browser, page, 'candidate', { dark: true });

  await page.goto(page.url().replace('tab=activity', 'tab=profile'));
  await page.getByText('Add or replace files').click();
  await button(page, 'Remove two-columns.pdf').click();
  await button(dialog, 'Remove').click();
  await page.getByLabel('Upload CV').setInputFiles(CV);
  await page.getByText('Uploaded by staff').waitFor();
  await openTab(page, 'Activity');
  await page.getByText('Amara Okafor deleted a file').waitFor();
  await page.getByText('Amara Okafor uploaded two-columns.pdf').waitFor();
});
