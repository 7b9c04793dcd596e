// The wait from a prepared question's appearance to its first sound, in a browser with the real voice.
// Run it on an idle machine.
//
//     GREENROOM_BIN=BINARY node tests/bench/first_sound.mjs VOICE_FOLDER
//
// The sound is the first audible sample at the page's audio output, plus that output's latency.
import assert from 'node:assert/strict';
import { loadavg } from 'node:os';
import { Browser } from '../browser/browser.mjs';
import { button, PASSWORD, request } from '../browser/call.mjs';
import { Server } from '../browser/server.mjs';

const WAIT_MAX_S = 0.3;
const PERSON = { display_name: 'Sam Okafor', email: 'sam@example.org', password: PASSWORD };
const ANSWER = 'I run a help desk of six people, and last year we halved the time to a first reply.';

// Runs in the page. Notes when each question is shown, and when each sound becomes audible.
function observe(questions) {
  Object.assign(window, { shown: [], heard: [], playing: 0, fetching: 0 });
  new MutationObserver(() => {
    const next = questions[window.shown.length];
    if (next && document.body?.textContent.includes(next)) window.shown.push(performance.now());
  }).observe(document, { subtree: true, childList: true, characterData: true });

  const { start } = AudioBufferSourceNode.prototype;
  AudioBufferSourceNode.prototype.start = function () {
    const silence = this.buffer.getChannelData(0).findIndex((sample) => Math.abs(sample) > 0.02);
    const { baseLatency, outputLatency, state } = this.context;
    const delay = silence / this.buffer.sampleRate + baseLatency + outputLatency;
    if (silence >= 0 && state === 'running') window.heard.push(performance.now() + delay * 1_000);
    window.playing += 1;
    this.addEventListener('ended', () => (window.playing -= 1));
    start.call(this);
  };

  const { fetch } = window;
  window.fetch = (...given) => {
    window.fetching += 1;
    return fetch(...given).finally(() => (window.fetching -= 1));
  };
}

// Stands for the time that an answer takes: nothing has been played or fetched for a second.
function isQuiet() {
  if (window.playing + window.fetching > 0) window.quietFrom = null;
  else window.quietFrom ??= performance.now();
  return window.quietFrom !== null && performance.now() - window.quietFrom > 1_000;
}

function waitOf(index) {
  const shown = window.shown[index];
  const heard = window.heard.find((at) => at >= shown);
  return heard !== undefined && { seconds: (heard - shown) / 1_000 };
}

const server = new Server();
let browser;
try {
  await server.command('model', 'install', 'voice', process.argv[2]);
  await server.start();
  const setup = { ...PERSON, token: server.setupLink().split('#').at(-1), organisation: 'Lighthouse' };
  const { access_token: token } = await request(server.url, 'POST', '/setup', setup);
  const plan = { style: 'mock', kit_id: 'customer-support' };
  const practice = await request(server.url, 'POST', '/me/practices', plan, token);
  const questions = practice.questions.map(({ text }) => text);

  browser = await Browser.open(server.url);
  const page = await browser.person();
  await page.addInitScript(observe, questions);
  // A follow-up depends on the answer, so it cannot be prepared.
  await page.route('**/follow-up', (route) => route.fulfill({ json: { question_id: null } }));
  await page.goto(`${server.url}/signin?next=/rooms/${practice.id}`);
  await page.getByLabel('Email').fill(PERSON.email);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
  await button(page, 'Start interview').waitFor();

  const waits = [];
  for (const index of questions.keys()) {
    await page.evaluate(() => (window.quietFrom = null));
    await page.waitForFunction(isQuiet, null, { timeout: 120_000 });
    if (index === 0) await button(page, 'Start interview').click();
    else {
      await page.getByRole('textbox').fill(ANSWER);
      await page.keyboard.press('Control+Enter');
    }
    waits.push((await (await page.waitForFunction(waitOf, index)).jsonValue()).seconds);
  }

  const list = waits.map((seconds) => seconds.toFixed(2)).join(', ');
  console.log(`first sound after ${list} s; load average ${loadavg()[0].toFixed(1)}`);
  assert.deepEqual(browser.trouble, []);
  assert.ok(Math.max(...waits) <= WAIT_MAX_S, `the limit is ${WAIT_MAX_S} s`);
} finally {
  await browser?.close();
  await server.remove();
}
