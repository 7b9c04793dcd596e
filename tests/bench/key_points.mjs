// The wait from Done to a verdict on every key point, in a browser, for typed and spoken answers.
// An older binary takes turns as the control.
//
//     node tests/bench/key_points.mjs BINARY CONTROL --content FOLDER [--speech MODEL] [--answers 3]
//
// FOLDER is the `content` folder of a data directory, which the nodes share. The answers are
// model-written. All but the last sentence is pasted. That sentence is typed, or spoken by Flite,
// and Done follows after each of the `--pauses`, in seconds. Without a speech model, a mock
// transcribes at once.
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { loadavg, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { Browser, screenshot } from '../browser/browser.mjs';
import { button, PASSWORD, request } from '../browser/call.mjs';
import { ScriptedTranscriber } from '../browser/scripted-transcriber.mjs';
import { Server } from '../browser/server.mjs';
import { play, scriptedMicrophone } from '../speech/microphone.mjs';
import { samplesOf, scene } from '../speech/sound.mjs';

const WORDS = 200;
// About 80 words a minute.
const KEY_MS = 150;
// The keys that are pressed one by one.
const TYPED_MAX = 40;
const TIMEOUT_MS = 300_000;
const PERSON = { display_name: 'Sam Okafor', email: 'sam@example.org', password: PASSWORD };

const { values: options, positionals: binaries } = parseArgs({
  allowPositionals: true,
  options: {
    content: { type: 'string' },
    speech: { type: 'string' },
    answers: { type: 'string', default: '3' },
    pauses: { type: 'string', default: '0,2,5' },
    only: { type: 'string' },
  },
});
const folder = mkdtempSync(join(tmpdir(), 'greenroom-key-points-'));
const nodes = [];
const transcriber = new ScriptedTranscriber();
const settings = options.speech ? {} : { GREENROOM_SPEECH_URL: await transcriber.start() };

// One answer to each question, nearest in length to `WORDS`.
function chooseAnswers(count) {
  const file = new URL('../eval/data/content/long.ndjson', import.meta.url);
  const rows = readFileSync(file, 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
  const distance = ({ answer }) => Math.abs(answer.split(' ').length - WORDS);
  const sorted = rows.filter((row) => row.kit_id).toSorted((a, b) => distance(a) - distance(b));
  const byQuestion = Map.groupBy(sorted, ({ question }) => question);
  return [...byQuestion.values()].map(([nearest]) => nearest).slice(0, count);
}

async function start(binary) {
  process.env.GREENROOM_BIN = binary;
  const server = new Server(settings);
  const node = { server };
  nodes.push(node);
  await server.start();
  symlinkSync(resolve(options.content), join(server.data, 'content'));
  if (options.speech) await server.command('speech', 'install', options.speech);
  const token = server.setupLink().split('#').at(-1);
  const setup = { ...PERSON, token, organisation: 'Lighthouse' };
  await request(server.url, 'POST', '/setup', setup);

  node.browser = await Browser.open(server.url);
  const page = (node.page = await node.browser.person());
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.addInitScript(scriptedMicrophone);
  await page.goto(`${server.url}/signin`);
  await page.getByLabel('Email').fill(PERSON.email);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
  await page.getByRole('navigation', { name: 'Main' }).waitFor();
}

async function type(page, box, sentence) {
  await box.pressSequentially(sentence.slice(0, -TYPED_MAX));
  await box.pressSequentially(sentence.slice(-TYPED_MAX, -1), { delay: KEY_MS });
  await page.keyboard.type(sentence.at(-1));
}

async function speak(page, _, sentence) {
  const file = join(folder, 'answer.wav');
  execFileSync('flite', ['-voice', 'rms', '-t', sentence, '-o', file]);
  const sound = scene(1, samplesOf(file));
  transcriber.expect({ sound, text: sentence.trim() });

  await button(page, 'Speak').click();
  await page.locator('[data-speech="listening"]').waitFor();
  await play(page, sound);
}

// Runs in the page. Resolves to the seconds from the click until no key point is being checked.
function pressDone(done) {
  const pressedAt = performance.now();
  done.click();
  return new Promise((shown) => {
    new MutationObserver(() => {
      const states = [...document.querySelectorAll('[data-point]')].map((it) => it.dataset.point);
      if (states.length === 0 || states.includes('checking')) return;
      shown((performance.now() - pressedAt) / 1000);
    }).observe(document.body, { subtree: true, childList: true, attributes: true });
  });
}

// Answers the question of a new practice, and returns the wait once the whole check has ended.
async function measure({ server, page }, { question, answer }, enter, pause) {
  const login = { email: PERSON.email, password: PASSWORD };
  const { access_token: token } = await request(server.url, 'POST', '/auth/login', login);
  const plan = { style: 'coached', questions: [question] };
  const { id } = await request(server.url, 'POST', '/me/practices', plan, token);
  await request(server.url, 'POST', `/interviews/${id}/start`, {}, token);
  await page.goto(`${server.url}/rooms/${id}`);

  // A word that no earlier round had, so that no round can use the results of another.
  const text = `Attempt ${(server.attempts = (server.attempts ?? 0) + 1)}. ${answer}`;
  const cut = text.lastIndexOf('. ') + 1;
  const box = page.locator('textarea[name="answer"]');
  await box.fill(text.slice(0, cut));
  await sleep(1_000);
  await enter(page, box, text.slice(cut));

  const done = await button(page, 'Done').elementHandle();
  await sleep(pause * 1_000);
  const wait = await done.evaluate(pressDone);

  await page.locator('[data-feedback] progress').waitFor({ state: 'detached' });
  const review = await request(server.url, 'GET', `/interviews/${id}/review`, undefined, token);
  if (review.answers[0].method !== 'model') throw new Error(`no model checked: ${question}`);
  await screenshot(page, 'key-points', false);
  await page.goto('about:blank');
  return wait;
}

function report(title, waits) {
  const means = waits.map((all) => all.reduce((sum, wait) => sum + wait) / all.length);
  console.log(`${title}, at a load of ${loadavg()[0].toFixed(1)}:`);
  for (const [n, binary] of binaries.entries()) {
    const each = waits[n].map((wait) => wait.toFixed(2)).join(', ');
    console.log(`  ${binary}: ${means[n].toFixed(2)} s (${each})`);
  }
  if (means.length > 1) console.log(`  ratio: ${(means[0] / means[1]).toFixed(2)}`);
}

try {
  const rows = chooseAnswers(Number(options.answers));
  const ways = Object.entries({ typed: type, spoken: speak });
  const chosen = ways.filter(([name]) => name === (options.only ?? name));

  for (const binary of binaries) await start(binary);
  // This loads the models.
  for (const node of nodes) await measure(node, rows[0], chosen.at(-1)[1], 0);

  for (const [name, enter] of chosen) {
    for (const pause of options.pauses.split(',').map(Number)) {
      const waits = nodes.map(() => []);
      for (const row of rows) {
        for (const [n, node] of nodes.entries())
          waits[n].push(await measure(node, row, enter, pause));
      }
      report(`${name}, Done after ${pause} s`, waits);
    }
  }
} finally {
  transcriber.stop();
  rmSync(folder, { recursive: true });
  for (const { browser, server } of nodes) {
    await browser?.close();
    await server.remove();
  }
}
