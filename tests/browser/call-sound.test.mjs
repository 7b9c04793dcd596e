// A call's sound comes back after the system has paused it.
import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { Browser } from './browser.mjs';
import { button, createInterview, enter, fakeDevices, inPhase, until } from './call.mjs';
import { joinCall } from './room-steps.mjs';
import { Server } from './server.mjs';

// Runs in the page. While `window.blocked` is set, playing is refused, as during a phone call.
function watchPlayers() {
  const { play } = HTMLMediaElement.prototype;
  window.players = new Set();
  HTMLAudioElement.prototype.play = function () {
    window.players.add(this);
    if (window.blocked) return Promise.reject(new DOMException('', 'NotAllowedError'));
    return play.call(this);
  };
}

test('paused sound resumes by itself, or with a button if the browser refuses', async (context) => {
  const [folder, server] = [mkdtempSync(join(tmpdir(), 'greenroom-call-')), new Server()];
  context.after(() => server.remove().then(() => rmSync(folder, { recursive: true })));
  const url = await server.start();
  const { id, people } = await createInterview(server, url, [['Ines Duarte', 'interviewer']], null);
  const browser = await Browser.open(url, { flags: fakeDevices(folder, 0) });
  context.after(() => browser.close());
  const page = await enter(browser, people[0], id, watchPlayers);
  await joinCall(page);
  await inPhase(page, 'connected');
  const paused = () => page.evaluate(() => [...window.players].map((player) => player.paused));
  const plays = () => until('sound', async () => `${await paused()}` === `${Array(6).fill(false)}`);
  const pause = () => page.evaluate(() => window.players.forEach((player) => player.pause()));

  await plays();
  await pause();
  await plays();

  await page.evaluate(() => (window.blocked = true));
  await pause();
  await button(page, 'Turn on sound').waitFor();
  await page.evaluate(() => (window.blocked = false));
  await button(page, 'Turn on sound').click();
  await plays();
  assert.deepEqual(browser.trouble, []);
});
