// What an interview's pages show after a later import, edit, amendment or kit version.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, link, PASSWORD, see } from './hiring.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';
import { signIn } from './visit.mjs';

const QUESTION = 'Tell me about a production outage that you helped to resolve.';
const ANSWER =
  'Our checkout failed last March. I rolled the release back within ten minutes, and only then ' +
  'went looking in the logs. A migration had locked the orders table, so we gave every migration a timeout.';
const EVIDENCE = 'Owned it from the alert to the fix.';
const KIT = {
  id: 'ours',
  title: 'Backend engineer',
  role: 'Backend engineer',
  competencies: [
    { id: 'reliability', name: 'Reliability', about: 'Daily work', anchors: ['Waits', 'Asks', 'Restores', 'Prevents', 'Teaches'] },
  ],
  questions: [{ id: 'outage', text: QUESTION, competency: 'reliability' }],
};

const server = new Server();
let browser;
let page;
let login;
let position;
let candidate;
let id;

async function call(method, path, body) {
  const headers = { 'Content-Type': 'application/json' };
  if (login) headers.Authorization = `Bearer ${login.access_token}`;
  const response = await fetch(`${server.url}/api/v1${path}`, { method, headers, body: JSON.stringify(body) });
  assert.ok(response.ok, `${method} ${path}: ${response.status} ${await response.clone().text()}`);
  return response.json();
}

async function importFile(name, text) {
  await button(page, 'More actions').click();
  await button(page, 'Import a transcript or recording').click();
  const file = { name, mimeType: 'text/plain', buffer: Buffer.from(text) };
  await page.getByLabel('Transcript or recording', { exact: true }).setInputFiles(file);
  await page.getByText('2 speakers found.').waitFor();
  await button(page, 'Import').click();
}

before(async () => {
  await server.start();
  browser = await Browser.open(server.url);
  const token = server.setupLink().split('#').at(-1);
  const account = { display_name: 'Amara Osei', email: 'amara@example.org', password: PASSWORD };
  login = await call('POST', '/setup', { token, organisation: 'Harbour', ...account });
  await call('POST', '/kits', KIT);

  const rounds = [{ id: 'one', title: 'Technical round', minutes: 45, interviewers: [login.person.id] }];
  position = `/positions/${(await call('POST', '/positions', { title: 'Platform engineer', kit_id: KIT.id, rounds })).id}`;
  await call('POST', `${position}/candidates`, { candidates: [{ email: 'ada@example.org', name: 'Ada Testwell' }] });
  candidate = (await call('GET', position)).people[0].person_id;
  const starts_at = new Date(Date.now() - 86_400_000).toISOString();
  id = (await call('POST', `${position}/interviews`, { candidate, round: 'one', starts_at, time_zone: 'UTC' })).interview_id;

  const pad = `/interviews/${id}/pad`;
  await call('PUT', pad, { text: 'def total(prices):\n    return sum(prices)\n', language: 'python', base_version: 0 });
  const run = { version: 1, language: 'python', status: 'ok', output: '', duration_ms: 9 };
  await call('POST', `${pad}/runs`, { ...run, tests: { passed: 3, total: 3 } });
  await call('PUT', pad, { text: 'def total(prices):\n    return max(prices)\n', base_version: 1 });

  page = await browser.person();
  await signIn(page, server.url, `/scorecards/${id}`);
});

after(async () => {
  await browser?.close();
  await server.remove();
});

step('the result of earlier code is not shown as that of the final code', async () => {
  await button(page, 'Code, notes and chat').click();
  await page.getByRole('radio', { name: 'Code', exact: true }).check();
  await page.getByText('return max(prices)').waitFor();
  const result = page.getByText('3 of 3 example tests passed');
  assert.equal(await result.isVisible(), false);
  await page.getByText('The final code was not run.').click();
  await result.waitFor();
  await page.getByText('on earlier code').waitFor();
  await see(browser, page, 'earlier-run');
});

step('a note that is too long is named when it holds up the scorecard', async () => {
  await page.getByRole('radio', { name: /^4/ }).check();
  await page.getByLabel(/^Evidence for/).fill(EVIDENCE);
  await page.getByLabel('Yes', { exact: true }).check();
  const note = page.getByRole('textbox', { name: 'Other notes' });
  await note.fill('Pasted from the call. '.repeat(800));
  await button(page, 'Submit scorecard').click();
  const dialog = page.getByRole('dialog');
  await button(dialog, 'Submit').click();
  await dialog.getByText(/^Your note “Pasted from.*cannot be saved. This is too long/).waitFor();
  await see(browser, page, 'long-note');
  await page.keyboard.press('Escape');
  await note.fill('Calm.');
});

step('an import answers whether the interview took place, and its second export is refused', async () => {
  const question = page.getByText('Did it take place?');
  await question.waitFor();
  const cues = [`00:01.000 --> 00:04.000\n<v Amara Osei>${QUESTION}</v>`, `00:05.000 --> 00:20.000\n<v Ada Testwell>${ANSWER}</v>`];
  await importFile('call.vtt', `WEBVTT\n\n${cues.join('\n\n')}\n`);
  await question.waitFor({ state: 'detached' });

  const turns = [`1\n00:00:01,000 --> 00:00:04,000\nAmara Osei: ${QUESTION}`, `2\n00:00:05,000 --> 00:00:20,000\nAda Testwell: ${ANSWER}`];
  await importFile('call.srt', `${turns.join('\n\n')}\n`);
  await page.getByText(/^This meeting is already imported/).waitFor();
  await see(browser, page, 'second-export');
  await button(page, 'Cancel').click();
});

step('an import stays once the decision rests on its quotes', async () => {
  const card = `/interviews/${id}/scorecards/me`;
  const seq = (await call('GET', `/interviews/${id}/transcript/imports`)).items[0].id + 1;
  await call('POST', `${card}/quotes`, { competency: 'reliability', text: ANSWER.slice(0, 31), parts: [{ seq, from: 0, to: 31 }] });
  await call('POST', `${card}/submit`, {});
  await call('POST', `/interviews/${id}/decision`, { outcome: 'offer', reason: 'Knows the work.' });

  await page.reload();
  await button(page, 'More actions').click();
  await button(page, 'Remove an imported transcript').click();
  await button(page, 'Remove import').click();
  await page.getByText('A submitted scorecard quotes this transcript').waitFor();
  await page.keyboard.press('Escape');
});

step('an amendment survives a reload, and the debrief says that it came after the decision', async () => {
  await button(page, 'Add an amendment').click();
  await page.getByLabel(/^Evidence for/).fill('');
  await page.getByLabel('No', { exact: true }).check();
  await page.getByLabel('Reason for the amendment').fill('That was another candidate.');
  await page.reload();
  await button(page, 'Save amendment').click();
  await page.getByRole('heading', { name: 'As submitted' }).waitFor();
  await page.reload();

  await link(page, 'Go to the debrief').click();
  await page.getByText('Amended after the decision · As first submitted: Yes').waitFor();
  await button(page, 'Reliability').click();
  await page.getByText(ANSWER.slice(0, 31)).first().waitFor();
  assert.equal(await page.getByText(EVIDENCE).count(), 0);
  await see(browser, page, 'late-amendment');

  await page.goto(`${server.url}${position}?candidate=${candidate}`);
  await page.getByText('Amended after the decision').waitFor();
  await see(browser, page, 'late-amendment-profile');
});

step('a new version of a kit names the open position that keeps the old one', async () => {
  await call('PUT', `/kits/${KIT.id}`, { ...KIT, description: 'For the platform team.' });
  await page.goto(`${server.url}/kits/${KIT.id}`);
  const notice = page.getByText(/^1 open position still uses an older version/);
  await notice.waitFor();
  await link(page.getByRole('main'), 'Platform engineer').waitFor();
  await see(browser, page, 'kit-positions', { dark: true });
  await button(page, 'Use version 2 for new interviews').click();
  await notice.waitFor({ state: 'detached' });
  assert.equal((await call('GET', position)).kit.version, 2);
});
