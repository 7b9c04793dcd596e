// The first five minutes: from the setup link to a spoken answer, the models and the purpose.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const MICROPHONE = ['--use-fake-ui-for-media-stream', '--use-fake-device-for-media-stream'];
const CLICKS_MAX = 4;

// A mock model hub whose downloads crawl until it goes offline, and a mock transcription service,
// which lets the room listen without a model.
const downloads = [];
let isOffline = false;
const mock = createServer((request, response) => {
  request.resume();
  if (!request.url.startsWith('/hub/')) response.end(JSON.stringify({ text: '', words: [] }));
  else if (isOffline) request.socket.destroy();
  else crawl(response);
});

// A download without any data would time out.
function crawl(response) {
  const timer = setInterval(() => response.write(' '), 1_000);
  response.on('close', () => clearInterval(timer));
  downloads.push(response);
}

let server;
let browser;
let page;

const button = (name) => page.getByRole('button', { name, exact: true });
const link = (name) => page.getByRole('link', { name, exact: true });
const heading = (name) => page.getByRole('heading', { name, level: 1 });
const progress = () => page.getByRole('progressbar', { name: 'Installing models' });
const places = async () =>
  (await page.getByRole('navigation', { name: 'Main' }).getByRole('link').allInnerTexts()).join(', ');

before(async () => {
  await new Promise((ready) => mock.listen(0, '127.0.0.1', ready));
  const url = `http://127.0.0.1:${mock.address().port}`;
  server = Server.empty({ HF_ENDPOINT: `${url}/hub`, GREENROOM_SPEECH_URL: `${url}/v1` });
  await server.start();
  browser = await Browser.open(server.url, { flags: [...MICROPHONE, '--disable-audio-output'] });
  page = await browser.person();
});

after(async () => {
  await browser?.close();
  await server?.remove();
  mock.closeAllConnections();
  mock.close();
});

step('setup names only the models that the server lacks', async () => {
  const other = await browser.person();
  for (const [kinds, offers] of [
    [['speech'], 1],
    [[], 0],
  ]) {
    await other.route('**/api/v1/setup', async (route) => {
      const status = await (await route.fetch()).json();
      await route.fulfill({ json: { ...status, models: status.models.filter(({ kind }) => kinds.includes(kind)) } });
    });
    await other.goto(`${server.url}/setup`);
    await other.getByLabel('Your name').waitFor();
    assert.equal(await other.getByRole('checkbox', { name: /^Install/ }).count(), offers);
    assert.equal(await other.getByRole('checkbox', { name: 'Install the speech model' }).count(), offers);
  }
  await other.context().close();
});

step('the models are ticked, with their use and cost, and their names are one click away', async () => {
  await page.goto(`${server.url}/setup`);
  assert.ok(await page.getByRole('checkbox', { name: 'Install the models' }).isChecked());
  const offer = await page.locator('form').innerText();
  assert.match(offer, /key points.*Answer by voice.*Hear the interviewer.*[\d.]+ [MG]B to download, and about [\d.]+ [MG]B of memory/s);
  assert.doesNotMatch(offer, /int8|deberta|parakeet|whisper/i);

  const { models } = await (await fetch(`${server.url}/api/v1/setup`)).json();
  const { fits } = models[1].choices[0];
  await page.getByText('Sizes and licences').click();
  await page.getByText(fits ? 'CC BY 4.0; by NVIDIA' : 'whisper-base · Licence: Apache').waitFor();
  await page.goto('about:blank');
});

step('the models are not ticked on a server that lacks the memory', async () => {
  const other = await browser.person();
  await other.route('**/api/v1/setup', async (route) => {
    const status = await (await route.fetch()).json();
    for (const choice of status.models[0].choices) choice.fits = false;
    await route.fulfill({ json: status });
  });

  await other.goto(`${server.url}/setup`);
  await other.getByText('This one has less.').waitFor();
  assert.equal(await other.getByRole('checkbox', { name: /^Install/ }).isChecked(), false);
  await other.context().close();
});

step('four clicks lead from the setup link to speaking the first answer', async () => {
  let clicks = 0;
  await page.exposeFunction('countClick', () => (clicks += 1));
  await page.addInitScript(() => addEventListener('pointerup', () => window.countClick(), true));

  await page.goto(server.setupLink());
  await page.getByRole('radio', { name: 'Practice' }).click();
  await page.getByLabel('Your name').fill('Nora Adler');
  await page.getByLabel('Email').fill('nora@example.org');
  await page.getByLabel('Password', { exact: true }).fill('a quiet river at dawn');
  assert.equal(downloads.length, 0, 'the hub was contacted before the form was sent');
  await button('Create account').click();

  await page.waitForURL(`${server.url}/practise`);
  await progress().waitFor();
  assert.equal(await places(), 'Practise, Stories, Questions, Progress, Groups, Administration, Help');
  await page.getByRole('button', { name: /^Common questions/ }).click();
  await button('Speak').click();
  await page.locator('[data-speech="listening"]').waitFor();
  assert.ok(clicks > 0 && clicks <= CLICKS_MAX, `${clicks} clicks`);
});

step('the download survives a reload, and its failure says what to do', async () => {
  await page.goto(server.url);
  await heading('Practise').waitFor();
  await progress().waitFor();

  isOffline = true;
  for (const response of downloads) response.destroy();
  await page.getByText('could not be downloaded. Everything works without them.').waitFor();
  assert.equal(await link('Install without internet access').getAttribute('href'), '/help/air-gap');
  assert.equal(await progress().count(), 0);
  await browser.accessible(page, 'the failed download');
  await button('Dismiss').click();
  await page.reload();
  await heading('Practise').waitFor();
  assert.equal(await button('Dismiss').count(), 0);
});

step('a server for coaching has members and coaches, and no calibrations or hiring roles', async () => {
  await page.goto(`${server.url}/operation`);
  await page.getByLabel('This server is for').selectOption('Coaching');
  await button('Save purpose').click();
  await page.getByText('Purpose saved.').first().waitFor();
  await link('People').click();

  const dialog = page.getByRole('dialog');
  for (const role of ['Member', 'Coach']) {
    await button('Add person').click();
    await dialog.getByLabel('Name', { exact: true }).fill('Sam Berg');
    await dialog.getByLabel('Email', { exact: true }).fill(`${role}@example.org`);
    assert.deepEqual(await dialog.getByRole('option').allTextContents(), ['Member', 'Coach', 'Admin', 'Service account']);
    await dialog.getByLabel('Role').selectOption({ label: role });
    await dialog.getByRole('button', { name: 'Add person' }).click();
    await page.getByRole('cell', { name: role, exact: true }).waitFor();
    await page.keyboard.press('Escape');
  }

  assert.doesNotMatch(await page.locator('body').innerText(), /Calibrations|Candidate/);
});

step('an admin changes the purpose to hiring, and can still practise', async () => {
  await page.goto(`${server.url}/operation`);
  await page.getByLabel('This server is for').selectOption('Hiring');
  await button('Save purpose').click();
  await link('Positions').waitFor();
  await page.goto(server.url);
  await heading('Today').waitFor();
  assert.equal(await places(), 'Today, Agenda, Positions, Candidates, Kits, Insights, Availability, Practise, Administration, Help');
  assert.deepEqual(browser.trouble, []);
});

step('the size chosen at setup is downloaded, also on a retry, and System status offers both', async (t) => {
  isOffline = true;
  const fresh = new Server({ HF_ENDPOINT: `http://127.0.0.1:${mock.address().port}/hub` });
  await fresh.start();
  const other = await Browser.open(fresh.url);
  t.after(async () => {
    await other.close();
    await fresh.remove();
  });
  page = await other.person();
  const bytesAfter = async (name, kind = 'content') => {
    const [response] = await Promise.all([
      page.waitForResponse(`**/models/${kind}/install`),
      button(name).click(),
    ]);
    return (await response.json()).nodes[0].progress.total_bytes;
  };

  await page.goto(fresh.setupLink());
  await page.getByRole('radio', { name: 'Practice' }).click();
  await page.getByLabel('Your name').fill('Nora Adler');
  await page.getByLabel('Email').fill('nora@example.org');
  await page.getByLabel('Password', { exact: true }).fill('a quiet river at dawn');
  await page.getByText('Sizes and licences').click();
  await page.getByRole('radio', { name: /^Small/ }).click();
  await page.getByText('378 MB download · 300 MB memory').waitFor();
  await other.accessible(page, 'the sizes at setup');
  const small = await bytesAfter('Create account');
  assert.equal(Math.round(small / 1e6), 378);
  await button('Try again').waitFor();
  await page.reload();
  assert.equal(await bytesAfter('Try again'), small);

  await page.goto(`${fresh.url}/operation#models`);
  await button('Install the small model').waitFor();
  assert.ok((await bytesAfter('Install the large model')) > small);

  await page.getByText('but only 25 European languages').waitFor();
  await link('Languages, source and licence').waitFor();
  await button('Install the Parakeet model').waitFor();
  assert.equal(Math.round((await bytesAfter('Install the Whisper model', 'speech')) / 1e6), 293);
  assert.equal(Math.round((await bytesAfter('Install the voice', 'voice')) / 1e6), 64);
});
