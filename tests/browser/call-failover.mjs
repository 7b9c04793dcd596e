// Three Chromium instances in separate network namespaces hold a call on a cluster of three nodes:
// with packet loss, on a slow line, across a killed leader, and with UDP blocked. Two of them
// speak, and the transcript must have each sentence once.
//
// `tests/nightly.sh` runs it. It needs an optimised build, root, iproute2 and nftables, and changes
// nothing outside its own namespaces. Screenshots go to `shots/call-*.png`.
//
//   node ../speech/model.mjs && node ../speech/corpus.mjs
//   GREENROOM_BIN=... unshare --net --mount node --test-reporter=spec call-failover.mjs
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, before } from 'node:test';
import { setTimeout as sleep } from 'node:timers/promises';
import { corpus } from '../speech/corpus.mjs';
import { model } from '../speech/model.mjs';
import { errors, wordsOf } from '../speech/words.mjs';
import { Browser } from './browser.mjs';
import { Network } from './call-namespaces.mjs';
import { microphones, speak } from './call-speech.mjs';
import * as call from './call.mjs';
import { agree, joinCall, openTab } from './room-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const network = new Network('10.77.0');
const CHROMIUM = process.env.CHROMIUM_BIN ?? '/usr/bin/chromium';
const MEASURED_MS = 5_000;
// Who says which recording under each condition, and a word that only that recording has.
const SCRIPT = {
  clear: [0, 'austen/0880', 'young'],
  loss: [1, 'austen/0870', 'leisure'],
  failover: [1, 'austen/0920', 'married'],
  afterwards: [0, 'cards/005', 'hearts'],
  tcp: [1, 'austen/0890', 'selfish'],
};
// The smallest model mishears some words. One missing or repeated sentence costs more.
const WRONG_MAX = 0.25;

const recordings = await corpus();
const folder = mkdtempSync(join(tmpdir(), 'greenroom-call-'));
const nodes = [0, 1, 2].map(() => Server.empty({}, network.host));
const browsers = [];
const pages = [];
let interview;
let returnTimes;

const plain = (node) => node.url.replace('https:', 'http:');
const others = (n) => interview.people.filter((_, other) => other !== n);
const shot = (n, name) =>
  pages[n].screenshot({ path: new URL(`./shots/call-${name}.png`, import.meta.url).pathname });
const say = ([n, name]) => speak(pages, n, recordings[name].file);

function greenroom(node, ...words) {
  const options = { env: {}, encoding: 'utf8', stdio: 'pipe' };
  return execFileSync(node.binary, ['--data-dir', node.data, ...words], options).trim();
}

async function openBrowser(n) {
  process.env.CHROMIUM_BIN = network.launcher(folder, n, CHROMIUM);
  const flags = [...call.fakeDevices(folder, n), '--ignore-certificate-errors'];
  flags.push('--autoplay-policy=no-user-gesture-required');
  // The browsers use the followers, as a load balancer would make them after the leader's death.
  browsers[n] = await Browser.open(nodes[1 + (n % 2)].url, { flags });
  pages[n] = await call.enter(browsers[n], interview.people[n], interview.id, microphones);
  await pages[n].setViewportSize({ width: 1366, height: 768 });
}

before(async () => {
  network.create(3);
  await nodes[0].start();
  const members = [
    ['Ines Duarte', 'interviewer'],
    ['Sam Okafor', 'candidate'],
    ['Noor Haddad', 'observer'],
  ];
  interview = await call.createInterview(nodes[0], plain(nodes[0]), members, null);
  for (const node of nodes.slice(1)) {
    const token = greenroom(nodes[0], 'cluster', 'token');
    greenroom(node, 'cluster', 'join', plain(nodes[0]), '--token', token);
    await node.start();
  }
  for (const node of nodes) greenroom(node, 'speech', 'install', await model('tiny'));
  for (const n of [0, 1, 2]) await openBrowser(n);
});

after(async () => {
  for (const browser of browsers) await browser.close();
  for (const node of nodes) await node.remove();
  rmSync(folder, { recursive: true });
});

// Waits until everyone sees and hears the others.
function everyoneReceives() {
  const each = (page, n) => [call.hears(page, 2), ...others(n).map((one) => call.sees(page, one))];
  return Promise.all(pages.flatMap(each));
}

// Reports five seconds of each browser's statistics, and checks that its streams kept going.
async function measure(context, protocols) {
  await everyoneReceives();
  const first = await Promise.all(pages.map(call.statistics));
  await sleep(MEASURED_MS);
  for (const [n, last] of (await Promise.all(pages.map(call.statistics))).entries()) {
    const grown = (kind, counter) => call.growth(first[n], last, kind, counter);
    const [frames, packets] = [grown('video', 'framesDecoded'), grown('audio', 'packetsReceived')];
    context.diagnostic(
      `browser ${n} over ${last.protocol}: frames ${frames}, audio packets ${packets} ` +
        `(lost ${grown('audio', 'packetsLost')}), resend requests ${grown('video', 'nackCount')}`,
    );
    assert.equal(last.protocol, protocols[n]);
    assert.equal(frames.filter((count) => count >= 20).length, 2, 'two moving videos');
    assert.equal(packets.filter((count) => count >= 150).length, 2, 'two audio streams');
  }
}

// Runs in the page. `window.receiving` resolves once a new connection gets packets on four tracks.
// Polling the statistics meanwhile would take CPU time from the browsers that are being timed.
function awaitNextConnection() {
  const { promise, resolve, reject } = Promise.withResolvers();
  window.receiving = promise.finally(() => clearTimeout(timer));
  const timer = setTimeout(() => reject(new Error('the call did not come back')), 60_000);
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(options) {
      super(options);
      const receiving = new Set();
      this.addEventListener('track', ({ track }) =>
        track.addEventListener('unmute', () => receiving.add(track).size === 4 && resolve()),
      );
    }
  };
}

step('everyone sees and hears the others', async (context) => {
  await agree(pages[1]);
  for (const page of pages.slice(0, 2)) {
    await call.button(page, 'Mute').waitFor();
    await page.evaluate(() => (window.audio.transcribing = true));
  }
  await shot(1, 'lobby');
  for (const page of pages) await joinCall(page);
  await Promise.all(pages.map((page) => call.inPhase(page, 'connected')));
  // An observer starts muted and without video.
  await call.button(pages[2], 'Start video').click();
  await call.button(pages[2], 'Unmute').click();
  await measure(context, ['udp', 'udp', 'udp']);
  await call.tile(pages[1], interview.people[2]).getByText('Observer').waitFor();
  for (const page of pages.slice(0, 2)) {
    await call.until('transcription', async () => (await page.title()).startsWith('Microphone on'));
  }
  await call.button(pages[1], 'Captions').click();
  await say(SCRIPT.clear);
  await pages[1].locator('[data-captions]').getByText('young').waitFor();
  await shot(0, 'interviewer');
  await shot(1, 'candidate');
});

step('with 3 % packet loss in each direction', async (context) => {
  for (const n of [0, 1, 2]) network.firewall(n, 'numgen random mod 100 < 3 drop');
  await measure(context, ['udp', 'udp', 'udp']);
  await say(SCRIPT.loss);
  await pages[0].emulateMedia({ colorScheme: 'dark' });
  await shot(0, 'loss-dark');
  for (const n of [0, 1, 2]) network.firewall(n);
});

step('the call comes back after the leader is killed', async (context) => {
  const { nodes: members } = JSON.parse(greenroom(nodes[0], 'cluster', 'status', '--json'));
  assert.equal(members[0].role, 'leader', 'the first node still leads');
  for (const page of pages) await page.evaluate(awaitNextConnection);
  const speaking = say(SCRIPT.failover);
  // Two seconds before the sentence ends. A call that returned during it would echo its last words
  // from the middle of one, and such a scrap stays in the transcript if the model mishears it.
  await sleep(5_000);
  const killed = Date.now();
  await nodes[0].kill();
  returnTimes = await Promise.all(
    pages.map(async (page) => {
      await page.evaluate(() => window.receiving);
      await call.until('audio and decoded video from both', async () => {
        const { audio, video } = await call.statistics(page);
        return audio.length === 2 && video.filter((one) => one.framesDecoded > 0).length === 2;
      });
      return Date.now() - killed;
    }),
  );
  context.diagnostic(`back after ${returnTimes.join(', ')} ms`);
  await speaking;
  await say(SCRIPT.afterwards);
  await measure(context, ['udp', 'udp', 'udp']);
});

step('a slow line loses video and keeps audio', async (context) => {
  network.slow(1, 150);
  const reduced = pages[1].getByText('video is reduced to keep the audio clear');
  await reduced.waitFor();
  await call.tile(pages[0], interview.people[1]).getByText('Poor connection').waitFor();
  await pages[1].getByText('Video paused').first().waitFor();
  await Promise.all([call.hears(pages[1], 2), call.sees(pages[0], interview.people[2])]);
  await pages[1].setViewportSize({ width: 390, height: 844 });
  await shot(1, 'slow-phone');
  network.slow(1);
  await reduced.waitFor({ state: 'detached' });
  await measure(context, ['udp', 'udp', 'udp']);
});

step('a lossy upload pauses the camera, and it comes back', async () => {
  const [viewer, sender] = [pages[0], interview.people[2]];
  network.firewall(2, 'ip saddr 10.77.0.12 meta l4proto udp numgen random mod 100 < 30 drop');
  await call.tile(viewer, sender).locator('video').waitFor({ state: 'detached' });
  await call.hears(viewer, 2);
  network.firewall(2);
  await call.sees(viewer, sender);
});

step('with UDP blocked, the call moves to TCP', async (context) => {
  for (const n of [0, 1, 2]) network.firewall(n, 'meta l4proto udp drop');
  for (const page of pages) {
    await call.until('TCP', async () => (await call.statistics(page)).protocol === 'tcp');
  }
  await measure(context, ['tcp', 'tcp', 'tcp']);
  await say(SCRIPT.tcp);
  await shot(2, 'tcp');
});

step('the transcript has each sentence once, under the right name', async (context) => {
  const path = `/interviews/${interview.id}/events?limit=200`;
  const { token } = interview.people[0];
  const lines = await call.until('the last sentence', async () => {
    const { items } = await call.request(plain(nodes[1]), 'GET', path, undefined, token);
    const lines = items.filter(({ kind }) => kind === 'transcript.final');
    return lines.some(({ data }) => data.text.includes(SCRIPT.tcp[2])) && lines;
  });
  const speaker = ({ by }) => interview.people.findIndex(({ id }) => id === by);
  for (const line of lines) context.diagnostic(`${speaker(line)}: ${line.data.text}`);
  await openTab(pages[0], 'Transcript');
  await shot(0, 'transcript');
  assert.equal(await pages[0].getByRole('button', { name: /^\d+ new/ }).count(), 0, 'it follows');
  const script = Object.values(SCRIPT);
  for (const [n, , word] of script) {
    const found = lines.filter(({ data }) => wordsOf(data.text).includes(word));
    assert.deepEqual(found.map(speaker), [n], word);
  }
  for (const n of [0, 1]) {
    const own = script.filter(([by]) => by === n);
    const said = own.flatMap(([, name]) => wordsOf(recordings[name].text));
    const heard = lines.flatMap((line) => (speaker(line) === n ? wordsOf(line.data.text) : []));
    assert.ok(errors(said, heard) <= WRONG_MAX * said.length, heard.join(' '));
  }
});

step('no page reported an error', () => {
  assert.deepEqual(
    browsers.flatMap((browser) => browser.trouble),
    [],
  );
});

// Last, so that a slow return does not hide the other results.
step('the call was back within five seconds', () => {
  assert.ok(Math.max(...returnTimes) < 5_000, `back after ${returnTimes.join(', ')} ms`);
});
