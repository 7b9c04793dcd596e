// Importing candidates and kits from files, and two people editing one kit.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, heading, PASSWORD, see } from './hiring.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const LOGIN = { email: 'admin@example.org', password: PASSWORD };
const EXPORT =
  'Applicants in May\r\n\r\nID;Vorname;Sippe;E-Mail;Telefon;Quelle;Job\r\n' +
  '101;Renée;Müller;renee@example.org;555 0101;Referral;Night porter\r\n' +
  '102;Søren;Åberg;soren@example.org;555 0102;Job fair;Night porter\r\n' +
  '103;Omar;Said;omar(at)example.org;;Website;Night porter\r\n';
const KIT = 'Bäcker\r\nQuestion;Competency;Owner\r\nWhy nights?;Care;Ida\r\n';
const latin1 = (name, text) => ({
  name,
  mimeType: 'text/csv',
  buffer: Buffer.from(text, 'latin1'),
});

const server = new Server();
let browser;
let token;

async function api(path, body) {
  const response = await fetch(`${server.url}/api/v1${path}`, {
    method: body ? 'POST' : 'GET',
    headers: { 'Content-Type': 'application/json', ...(token && { Authorization: token }) },
    body: body && JSON.stringify(body),
  });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

async function signedIn(path) {
  const page = await browser.person();
  await page.goto(`${server.url}/signin?next=${path}`);
  await page.getByLabel(/^E-?mail/).fill(LOGIN.email);
  await page.getByLabel('Password', { exact: true }).fill(LOGIN.password);
  await button(page, 'Sign in').click();
  return page;
}

before(async () => {
  await server.start();
  browser = await Browser.open(server.url);
  const setup = { token: server.setupLink().split('#').at(-1), organisation: 'Lighthouse' };
  const session = await api('/setup', { ...setup, display_name: 'Ada', ...LOGIN });
  token = `Bearer ${session.access_token}`;
});

after(async () => {
  await browser?.close();
  await server.remove();
});

step('an export is previewed, remapped and imported, and its bad row is corrected', async () => {
  const [admin] = (await api('/people')).items;
  const rounds = [{ id: 'first', title: 'First', minutes: 30, interviewers: [admin.id] }];
  const { id } = await api('/positions', { title: 'Night porter', rounds });
  const page = await signedIn(`/positions/${id}`);
  const dialog = page.getByRole('dialog');
  await button(page, 'Add candidates').first().click();
  await dialog.waitFor();
  await see(browser, page, 'import-start');
  await dialog.getByLabel('Or import a file').setInputFiles(latin1('may.csv', EXPORT));
  await dialog.getByText('2 rows are ready to import. 1 row will be skipped.').waitFor();
  await see(browser, page, 'import-warning');
  await dialog.getByText('Match columns').click();
  await dialog.getByLabel('Sippe', { exact: true }).selectOption('Last name');
  await dialog.getByRole('cell', { name: 'Renée Müller' }).waitFor();
  await dialog.getByText('Match columns').click();
  await see(browser, page, 'import-preview', { dark: true });
  await button(dialog, 'Import 2 candidates').click();
  await dialog.getByText('1 row could not be imported').waitFor();
  await see(browser, page, 'import-rest');
  const rest = dialog.getByRole('textbox', { name: 'Candidates' });
  await rest.fill((await rest.inputValue()).replace('(at)', '@'));
  await button(dialog, 'Add').click();
  await button(dialog, 'Import 1 candidate').click();
  await dialog.getByText('1 candidate added.').waitFor();

  await dialog.getByLabel('One person').check();
  await dialog.getByLabel('Name').evaluate((field) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData('text', 'Tove Lund <tove@example.org>; Li Wei <li@example.org>');
    const init = { clipboardData, bubbles: true, cancelable: true };
    field.dispatchEvent(new ClipboardEvent('paste', init));
  });
  await rest.waitFor();
  await button(dialog, 'Add').click();
  await dialog.getByText('2 candidates added.').waitFor();
  const names = (await api(`/positions/${id}`)).people.map((one) => one.display_name).sort();
  assert.deepEqual(names, ['Li Wei', 'Omar Said', 'Renée Müller', 'Søren Åberg', 'Tove Lund']);

  const referrals = new URL('./referrals.xlsx', import.meta.url).pathname;
  await dialog.getByLabel('Or import a file').setInputFiles(referrals);
  const question = dialog.getByRole('group', { name: 'Which column has the candidates’ names?' });
  await question.waitFor();
  await page.route('**/lists/read', (route) => route.abort());
  await question.getByLabel(/Referral name.*Mira Tolland/).check();
  await button(dialog, 'Try again').waitFor();
  await page.unroute('**/lists/read');
  await button(dialog, 'Try again').click();
  await dialog.getByRole('cell', { name: 'mira@mail.example', exact: true }).waitFor();
  await dialog.getByLabel('Include 1 row that is hidden in the sheet').uncheck();
  await dialog.getByText('2 rows are ready to import. 1 row will be skipped.').waitFor();
  await see(browser, page, 'import-question', { dark: true });
  await button(dialog, 'Import 2 candidates').click();
  await dialog.getByText('1 row could not be imported').waitFor();
  // Sent again unchanged, the row still does not get the referrer's address.
  await button(dialog, 'Add').click();
  await dialog.getByText('0 rows are ready to import. 1 row will be skipped.').waitFor();
});

step('a position says that a long list is still being added, and then shows all of it', async () => {
  const { id } = await api('/positions', { title: 'Baker' });
  const page = await signedIn('/positions');
  await page.getByText('Baker').first().waitFor();

  const candidates = Array.from({ length: 200 }, (_, n) => ({ email: `baker${n}@example.org` }));
  const imported = api(`/positions/${id}/candidates`, { candidates });
  let partial;
  do partial = await api(`/positions/${id}`);
  while (partial.importing === 0 && partial.candidates < 200);
  assert.ok(partial.importing > 0, 'the rows that are left are counted');
  await imported;

  // The page may load too slowly to see the import, so it is given that response first.
  const position = (url) => url.pathname === `/api/v1/positions/${id}`;
  await page.route(position, (route) => route.fulfill({ json: partial }));
  await page.goto(`${server.url}/positions/${id}`);
  const notice = page.getByText(`${partial.importing} rows of an imported list are still being added.`);
  await notice.waitFor();
  await page.unroute(position);
  await notice.waitFor({ state: 'detached' });
  await page.context().close();
});

step('an imported kit is edited in two browsers, and both edits are kept', async () => {
  const first = await signedIn('/kits');
  await button(first, 'Import').click();
  const dialog = first.getByRole('dialog');
  await dialog.getByLabel('File').setInputFiles(latin1('kit.csv', KIT));
  await dialog.getByText('is not imported into a kit').waitFor();
  await see(browser, first, 'import-kit');
  await dialog.getByLabel('Owner').selectOption('competency');
  await dialog.getByText('1 question found').click();
  await dialog.getByRole('listitem').getByText('Ida', { exact: true }).waitFor();
  await button(dialog, 'Save as draft').click();
  await heading(first, 'Bäcker').waitFor();
  const second = await signedIn('/kits/backer');
  await heading(second, 'Bäcker').waitFor();

  for (const page of [first, second]) await page.getByText('Title and settings').click();
  await first.getByLabel('Description').fill('Baker');
  await first.locator('[data-save="saved"]').waitFor();
  await second.getByLabel('Title', { exact: true }).fill('Night baker');
  await second.getByText('Your changes are kept on this device').waitFor();
  assert.equal((await api('/kits/backer/draft')).kit.title, 'Bäcker');
  await see(browser, second, 'kit-conflict');
  await button(second, 'Review changes').click();
  await see(browser, second, 'kit-conflict-review', { dark: true });
  await button(second, 'Combine both').click();
  await second.locator('[data-save="saved"]').waitFor();
  const { title, description } = (await api('/kits/backer/draft')).kit;
  assert.deepEqual([title, description], ['Night baker', 'Baker']);
});

step('a Dutch position gets its own questions, and a Welsh list asks for its columns', async () => {
  const page = await signedIn('/positions');
  const dialog = page.getByRole('dialog');
  await button(page, 'New position').first().click();
  const ad = 'Wij zoeken een verpleegkundige voor het team, die graag met ouderen werkt en niet opgeeft.';
  await dialog.getByLabel('Job ad').fill(ad);
  await dialog.getByText('For another language, write or paste').waitFor();
  await dialog.locator('[name="title"]').fill('Pflegekraft');
  await see(browser, page, 'import-foreign-ad');
  await button(dialog, 'Write the questions').click();
  await page.locator('textarea[name="questions"]').fill('Frage 1: Warum möchten Sie zu uns?');
  await page.keyboard.press('Enter');
  await see(browser, page, 'import-own-kit');
  await button(page, 'Publish').click();
  await button(dialog, 'Publish position').click();
  await button(page, 'Add candidates').first().click();
  const texts = (await api('/kits/pflegekraft')).questions.map(({ text }) => text);
  assert.deepEqual(texts, ['Warum möchten Sie zu uns?']);

  await dialog.getByLabel('Email').fill('İda＠maİl.example');
  assert.equal(await dialog.getByLabel('Email').inputValue(), 'ida@mail.example');
  const list = 'Swydd,Enw,Cyfenw,Gwaith,Cartref\nNyrs,Nia,Rhys,w1@example.org,h1@example.org';
  await dialog.getByLabel('Or import a file').setInputFiles(latin1('rhestr.csv', list));
  await dialog.getByRole('radio', { name: /Enw \+ Cyfenw/ }).check();
  await dialog.getByRole('radio', { name: /Cartref/ }).check();
  await dialog.getByRole('row', { name: /Nia Rhys h1@example.org/ }).waitFor();
  await see(browser, page, 'import-unknown-headings');
});
