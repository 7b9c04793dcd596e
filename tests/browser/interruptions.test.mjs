// A practice that is interrupted: by a second device, a lost network and an unplugged microphone.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:http';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { request } from './call.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const FLAGS = ['--use-fake-ui-for-media-stream', '--use-fake-device-for-media-stream', '--disable-audio-output'];
const PERSON = { display_name: 'Amara Osei', email: 'amara@example.org', password: 'a quiet river at dawn' };
const DRAFT = 'I ran the night desk for two years, and cut the queue by half.';
const ANSWER = 'I am a porter, and I like the pace of the work.';

const transcriber = createServer((incoming, response) => {
  incoming.resume().on('end', () => response.end(JSON.stringify({ text: '', words: [] })));
});
let server, browser, token, laptop, phone;

const button = (page, name) => page.getByRole('button', { name, exact: true });
const box = (page) => page.getByRole('textbox', { name: 'Your answer' });
const kept = (page) => page.getByRole('textbox', { name: 'Your draft was kept' });

async function openPractice(...pages) {
  const body = { style: 'coached', kit_id: 'common-questions' };
  const { id } = await request(server.url, 'POST', '/me/practices', body, token);
  for (const page of pages) {
    await page.goto(`${server.url}/rooms/${id}`);
    await box(page).waitFor();
  }
}

async function answer(page, text) {
  await box(page).fill(text);
  await button(page, 'Done').click();
}

before(async () => {
  await once(transcriber.listen(0, '127.0.0.1'), 'listening');
  server = new Server({ GREENROOM_SPEECH_URL: `http://127.0.0.1:${transcriber.address().port}/v1` });
  await server.start();
  const setup = { ...PERSON, token: server.setupLink().split('#').at(-1), organisation: 'Lighthouse' };
  token = (await request(server.url, 'POST', '/setup', setup)).access_token;
  browser = await Browser.open(server.url, { flags: FLAGS });
  [laptop, phone] = [await browser.person(), await browser.person()];
  await laptop.goto(`${server.url}/signin`);
  await laptop.getByLabel('Email').fill(PERSON.email);
  await laptop.getByLabel('Password', { exact: true }).fill(PERSON.password);
  await button(laptop, 'Sign in').click();
  await laptop.getByRole('navigation', { name: 'Main' }).waitFor();
  await phone.context().addCookies(await laptop.context().cookies());
});

after(async () => {
  await browser?.close();
  await server?.remove();
  transcriber.close();
});

step('a draft outlives an answer and the end of the practice on another device', async () => {
  await openPractice(laptop, phone);
  await box(laptop).fill(DRAFT);
  await answer(phone, ANSWER);
  await laptop.getByText('answered in another tab or on another device').waitFor();
  await laptop.reload();
  assert.equal(await kept(laptop).inputValue(), DRAFT);
  await button(phone, 'Try again').waitFor();
  assert.equal(await kept(phone).count(), 0);
  await browser.look(laptop, 'practice-unsent-draft');
  await button(laptop, 'Discard draft').click();
  await button(laptop, 'Undo').click();
  assert.equal(await kept(laptop).inputValue(), DRAFT);
  await button(laptop, 'Try again with this draft').click();
  await kept(laptop).waitFor({ state: 'detached' });
  assert.equal(await box(laptop).inputValue(), DRAFT);

  await button(phone, 'Finish').click();
  await button(phone.getByRole('dialog'), 'Finish').click();
  await phone.waitForURL('**/reports/*');
  assert.equal(await kept(laptop).inputValue(), DRAFT);
  await button(laptop, 'Discard draft').click();
  await button(laptop, 'Discard').click();
  await laptop.waitForURL('**/reports/*');
});

step('an answer that is finished offline is said to wait, and arrives later', async () => {
  await openPractice(laptop);
  await laptop.context().setOffline(true);
  await answer(laptop, ANSWER);
  await laptop.getByText('You are offline. Your answer is saved on this device, and will be sent').waitFor();
  await button(laptop, 'Waiting…').waitFor();
  await laptop.context().setOffline(false);
  await button(laptop, 'Try again').waitFor();
  assert.equal(await kept(laptop).count(), 0);
});

step('speaking replaces the last answer, and a complete one is tried from memory', async () => {
  await button(laptop, 'Try again').click();
  await button(laptop, 'Start empty').waitFor();
  assert.equal(await box(laptop).inputValue(), ANSWER);
  await button(laptop, 'Speak').click();
  await button(laptop, 'Pause').waitFor();
  assert.equal(await box(laptop).inputValue(), '');
  await button(laptop, 'Pause').click();

  await phone.route('**/preparation', async (route) => {
    const json = await (await route.fetch()).json();
    const next = { kind: 'stretch', text: 'Try a harder question.' };
    Object.assign(json.last.answer.feedback, { band: 'strong', next });
    await route.fulfill({ json });
  });
  await openPractice(phone);
  await button(phone, 'Start from your last answer').waitFor();
  assert.equal(await box(phone).inputValue(), '');
  assert.match(await box(phone).getAttribute('placeholder'), /from memory/);
});

// Runs in the page. It records the device that was opened last, counts the audio streams
// that report a new microphone, and hides `window.unplugged`.
function watchDevices() {
  const { send } = WebSocket.prototype;
  window.newMicrophones = 0;
  WebSocket.prototype.send = function (data) {
    const frame = typeof data === 'string' ? JSON.parse(data) : {};
    if (frame.new_microphone) window.newMicrophones += 1;
    send.call(this, data);
  };

  const { getUserMedia, enumerateDevices } = MediaDevices.prototype;
  MediaDevices.prototype.getUserMedia = function (wanted) {
    window.opened = wanted.audio.deviceId?.exact ?? 'default';
    return getUserMedia.call(this, wanted);
  };
  MediaDevices.prototype.enumerateDevices = async function () {
    return (await enumerateDevices.call(this)).filter(({ deviceId }) => deviceId !== window.unplugged);
  };
}

step('the chosen microphone is used and remembered, and the default replaces it when it is gone', async () => {
  await laptop.context().grantPermissions(['microphone']);
  await laptop.addInitScript(watchDevices);
  const picker = laptop.getByRole('combobox', { name: 'Microphone' });
  const listensTo = async (id) => {
    await laptop.waitForFunction((wanted) => window.opened === wanted, id);
    await laptop.locator('[data-speech="listening"]').waitFor();
  };
  await openPractice(laptop);
  await button(laptop, 'Speak').click();
  await listensTo('default');
  const [headset] = await picker.selectOption({ index: 2 });
  await listensTo(headset);
  await laptop.waitForFunction(() => window.newMicrophones === 1);
  await browser.look(laptop, 'practice-microphone');
  assert.equal(await laptop.evaluate(() => localStorage['greenroom.call.microphone']), headset);

  // The system may have changed the device behind a microphone that stays open.
  await laptop.evaluate(() => navigator.mediaDevices.dispatchEvent(new Event('devicechange')));
  await laptop.waitForFunction(() => window.newMicrophones === 2);

  await laptop.evaluate((id) => {
    window.unplugged = id;
    navigator.mediaDevices.dispatchEvent(new Event('devicechange'));
  }, headset);
  await listensTo('default');
  assert.equal(await picker.count(), 0, 'one microphone is no choice');
  await laptop.evaluate(() => {
    window.unplugged = null;
    navigator.mediaDevices.dispatchEvent(new Event('devicechange'));
  });
  await listensTo(headset);
  assert.deepEqual(browser.trouble, []);
});
