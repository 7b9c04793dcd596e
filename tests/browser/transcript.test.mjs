// An interviewer imports the transcript and the recording of an interview that was held elsewhere.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, PASSWORD, see } from './hiring.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const LOGIN = { email: 'admin@example.org', password: PASSWORD };
const VTT =
  'WEBVTT\n\nNOTE Exported from the meeting\n\n00:00.000 --> 00:01.000\nCan you hear me?\n\n' +
  '00:01.000 --> 00:04.000\n<v Okafor, Sam>What did you do?</v>\n\n' +
  '00:06.000 --> 00:09.000\n<v iPhone>I led the night shift.</v>\n';

// A mock transcription server. It holds its response until the test releases it.
let release;
const released = new Promise((done) => (release = done));
const transcriber = createServer(async (request, response) => {
  request.resume();
  await released;
  const word = (text, start) => ({ word: text, start, end: start + 0.3 });
  response.end(JSON.stringify({ text: 'Ready? Yes.', words: [word('Ready', 0.3), word('Yes', 0.7)] }));
});

let page;
let server;
let browser;

before(async () => {
  await once(transcriber.listen(0, '127.0.0.1'), 'listening');
  server = new Server({
    GREENROOM_SPEECH_URL: `http://127.0.0.1:${transcriber.address().port}/inference`,
  });
  await server.start();
  browser = await Browser.open(server.url);
});

after(async () => {
  await browser?.close();
  await server?.remove();
  release();
  transcriber.close();
});

async function post(path, body, token) {
  const headers = { 'Content-Type': 'application/json' };
  if (token) headers.Authorization = `Bearer ${token}`;
  const request = { method: 'POST', headers, body: JSON.stringify(body) };
  const response = await fetch(`${server.url}/api/v1${path}`, request);
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

// Searches for words, and returns the turn that has them.
async function find(on, words) {
  await on.getByRole('searchbox', { name: 'Search this interview' }).fill(words);
  const turn = on.locator('.turn:has(mark.current)').filter({ hasText: words });
  await turn.waitFor();
  return turn;
}

async function openImport() {
  await button(page, 'More actions').click();
  await button(page, 'Import a transcript or recording').click();
}

step('speakers are mapped to members, and their lines appear beside the scorecard', async () => {
  const token = server.setupLink().split('#').at(-1);
  await post('/setup', { token, organisation: 'Lighthouse', display_name: 'Sam Okafor', ...LOGIN });
  const { access_token: access } = await post('/auth/login', LOGIN);
  const { id } = await post('/interviews', { kind: 'live', kit_id: 'nurse-or-carer' }, access);
  const account = { email: 'renee@example.org', display_name: 'Renée Roy', password: PASSWORD };
  const candidate = await post('/people', { ...account, role: 'candidate' }, access);
  await post(`/interviews/${id}/members`, { person_id: candidate.id, part: 'candidate' }, access);

  page = await browser.person();
  await page.goto(`${server.url}/signin?next=/scorecards/${id}`);
  await page.getByLabel(/^E-?mail/).fill(LOGIN.email);
  await page.getByLabel('Password', { exact: true }).fill(LOGIN.password);
  await button(page, 'Sign in').click();
  await openImport();
  const file = { name: 'meeting.vtt', mimeType: 'text/vtt', buffer: Buffer.from(VTT) };
  await page.getByLabel('Transcript or recording', { exact: true }).setInputFiles(file);
  await page.getByText('3 speakers found.').waitFor();
  await button(page, 'Import').click();
  // Only the label that matches a member's name is filled in.
  await page.locator('select:focus[name="speaker0"][aria-invalid]').waitFor();
  await page.getByLabel('iPhone').selectOption({ label: 'Renée Roy (candidate)' });
  await page.getByLabel('Unknown speaker').selectOption('Leave these lines out');
  await page.getByText(/^9 of \d+ words will be imported. You left out 4 words/).waitFor();
  await page.getByText(/words skipped$/).click();
  await page.getByText('Exported from the meeting').waitFor();
  await see(browser, page, 'transcript-import', { dark: true });
  await button(page, 'Import').click();
  await page.getByText('2 lines imported.', { exact: true }).first().waitFor();
  await find(page, 'I led the night');
});

step('a recording shows its progress, survives a reload, and its speakers are corrected', async () => {
  const recording = (name) => readFileSync(new URL(`../speech/recordings/${name}`, import.meta.url));
  const choose = (name, buffer) =>
    page
      .getByLabel('Transcript or recording', { exact: true })
      .setInputFiles({ name, mimeType: 'application/octet-stream', buffer });
  const dialog = page.getByRole('dialog');
  await openImport();
  await choose('call.mkv', recording('ac3.mkv'));
  await dialog.getByText('This recording is encoded with AC-3').waitFor();
  await choose('call.amr', Buffer.from(`#!AMR_MC1.0\n${'|'.repeat(50)}`));
  await dialog.getByText('This kind of AMR recording').waitFor();
  // An MP4 file may end in a box of padding, which makes this one longer than two parts.
  const padding = Buffer.alloc(900_000);
  padding.writeUInt32BE(padding.length);
  padding.write('free', 4);
  await choose('meeting.mp4', Buffer.concat([recording('voice.mp4'), padding]));
  await dialog.getByRole('progressbar', { name: /^Transcribing/ }).waitFor();

  // A restart loses the recording. The open page warns of that, then reports it, as does a new one.
  await dialog.getByText('Keep your file').waitFor();
  await server.kill();
  await server.start();
  await dialog.getByText('the server restarted').waitFor();
  await page.reload();
  await page.getByText('the server restarted').waitFor();
  await see(browser, page, 'recording-lost');
  await button(page, 'Upload again').click();
  await choose('meeting.mp4', Buffer.concat([recording('voice.mp4'), padding]));
  await dialog.getByRole('progressbar', { name: /^Transcribing/ }).waitFor();

  await page.route('**/recording', (route) => route.fulfill({ status: 500 }));
  await page.reload();
  await page.getByText('Could not check for an unfinished recording').first().waitFor();
  await page.unrouteAll();
  await page.reload();
  await page.getByText('Transcribing.').waitFor();
  release();
  await page.getByText('The recording is transcribed.').waitFor();
  await button(page, 'Review').click();
  await dialog.getByLabel('Speaker 1', { exact: true }).selectOption('Sam Okafor (interviewer)');
  await dialog.getByLabel('Speaker 2', { exact: true }).selectOption('Renée Roy (candidate)');
  await dialog.getByText('Check the speaker of each line').click();
  await dialog.getByRole('combobox', { name: /^0:00 Ready/ }).selectOption('Renée Roy');
  // A reload, another number of voices or a discard that fails does not lose these choices.
  await page.reload();
  await button(page, 'Review').click();
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify(localStorage)), /Ready/);
  await dialog.getByLabel('Number of voices').selectOption('1');
  await dialog.getByText('resets the people and corrections').waitFor();
  await page.route('**/recording', (route) => route.fulfill({ status: 500 }));
  await button(dialog, 'Discard recording').click();
  await button(page, 'Discard').click();
  await dialog.getByRole('alert').getByText('Something went wrong on the server.').waitFor();
  await page.unrouteAll();
  await see(browser, page, 'recording-import', { dark: true });
  await button(dialog, 'Keep my choices').click();
  assert.equal(await dialog.getByLabel('Number of voices').inputValue(), '2');
  const stale = await page.context().newPage();
  await stale.goto(page.url());
  await button(stale, 'Review').click();
  // Otherwise its next poll would race with the click below.
  await stale.route('**/recording', () => {});
  await button(page, 'Import').click();
  await page.getByText('2 lines imported.', { exact: true }).first().waitFor();
  const turn = await find(page, 'Ready?');
  await page.getByText('Renée Roy (guessed by voice)').waitFor();
  await turn.getByText('Renée Roy').waitFor();
  await turn.locator('[data-turn]').selectText();
  await page.getByRole('button', { name: /^Quote for/ }).click();
  await page.locator('[data-competency]').getByText('Ready?').waitFor();
  await button(stale, 'Import').click();
  await stale.getByText('imported in another tab').waitFor();
  await button(stale.getByRole('dialog'), 'Close').click();
  await find(stale, 'Ready?');
  await stale.close();

  await openImport();
  await choose('again.mp4', recording('voice.mp4'));
  await dialog.getByLabel('Speaker 1', { exact: true }).selectOption('Sam Okafor (interviewer)');
  await dialog.getByLabel('Number of voices').selectOption('1');
  await button(dialog, 'Reset and use 1 voice').click();
  await dialog.getByText('1 speaker found.').waitFor();
  await page.reload();
  await button(page, 'Review').click();
  assert.equal(await dialog.getByLabel('Number of voices').inputValue(), '1');
  await button(dialog, 'Discard recording').click();
  await button(page, 'Discard').click();
  await page.getByText('The recording was discarded.').first().waitFor();
});

step('a wrong import is removed, and the other one stays', async () => {
  await find(page, 'I led the night');
  await button(page, 'More actions').click();
  await button(page, 'Remove an imported transcript').click();
  await page.getByRole('radio', { name: /What did you do/ }).check();
  await see(browser, page, 'import-removal');
  await button(page, 'Remove import').click();
  await page.getByText('No matches').waitFor();
  await find(page, 'Ready?');
});

step('a mono recording names nobody until the interviewer does, who can change the name', async () => {
  const dialog = page.getByRole('dialog');
  await openImport();
  await dialog.locator('input[type=file]').setInputFiles({
    name: 'mono.mp3',
    mimeType: 'audio/mpeg',
    buffer: readFileSync(new URL('../speech/recordings/voice.mp3', import.meta.url)),
  });
  await dialog.getByText('People share a track').waitFor();
  await dialog.getByText('page shows all unconfirmed lines').waitFor();
  await button(dialog, 'Import').click();
  await dialog.waitFor({ state: 'hidden' });
  await page.reload();
  await find(page, 'Yes.');
  await page.getByRole('searchbox').press('Enter');

  const unnamed = page.locator('.turn', { hasText: 'Unknown speaker' });
  await page.getByText('cannot be told apart reliably').waitFor();
  await unnamed.nth(1).waitFor();
  assert.equal(await page.getByText('Renée spoke').count(), 0);
  await see(browser, page, 'unnamed-speakers');
  await button(unnamed.first(), 'Said by Sam Okafor').click();
  await unnamed.nth(1).waitFor({ state: 'detached' });
  // The focus has moved on to the next turn whose speaker is uncertain.
  await page.locator('.turn', { hasText: 'guessed by voice' }).locator('button:focus').waitFor();
  await button(unnamed, 'Said by Sam Okafor').click();
  await unnamed.waitFor({ state: 'detached' });

  const last = page.locator('.turn').last();
  await last.locator('[data-turn]').selectText();
  await page.locator('[data-selection]').getByRole('button').nth(1).click();
  await button(last, 'Said by Renée Roy').click();
  await last.locator('[data-speaker]').getByText('Renée Roy', { exact: true }).waitFor();
});
