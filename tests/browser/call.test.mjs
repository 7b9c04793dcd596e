// A call between an interviewer and a candidate on loopback. `call-network.mjs` has the cases that
// need a network.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { Browser } from './browser.mjs';
import {
  button,
  createInterview,
  enter,
  fakeDevices,
  hears,
  inPhase,
  MEETING,
  request,
  sees,
  tile,
  until,
} from './call.mjs';
import { Server } from './server.mjs';

const folder = mkdtempSync(join(tmpdir(), 'greenroom-call-'));
// With a transcription server configured, the pages offer transcription.
const transcriber = createServer((_, response) => response.end('{"text": ""}'));
await once(transcriber.listen(0, '127.0.0.1'), 'listening');
const server = new Server({
  GREENROOM_SPEECH_URL: `http://127.0.0.1:${transcriber.address().port}/inference`,
});
let browser;

after(async () => {
  await browser?.close();
  await server.remove();
  transcriber.close();
  rmSync(folder, { recursive: true });
});

// Adds a line to the transcript, as a program would.
async function say(page, interview, person, text) {
  const path = `/interviews/${interview}/ticket`;
  const { ticket, socket } = await request(server.url, 'POST', path, {}, person.token);
  await page.evaluate(
    ([url, frames]) => {
      const room = new WebSocket(url, ['greenroom.v1']);
      room.onopen = () => frames.forEach((frame) => room.send(JSON.stringify(frame)));
    },
    [
      server.url.replace('http', 'ws') + socket,
      [
        { type: 'hello', ticket },
        { type: 'say', id: 'line', text },
      ],
    ],
  );
}

test('two people see and hear each other, and muting also stops transcription', async () => {
  await server.start();
  const { id, people } = await createInterview(server, server.url, [
    ['Ines Duarte', 'interviewer'],
    ['Sam Okafor', 'candidate'],
  ]);
  // One browser has one camera.
  const [ines, sam] = people.map((person) => ({ ...person, colour: 0 }));
  const as = (person, method, path, body) =>
    request(server.url, method, `/interviews/${id}${path}`, body, person.token);
  browser = await Browser.open(server.url, { flags: fakeDevices(folder, 0) });
  const [host, guest] = await Promise.all([enter(browser, ines, id), enter(browser, sam, id)]);

  await button(host, 'Open call').click();
  await button(host, 'Mute').waitFor();
  await host.getByLabel('Microphone', { exact: true }).selectOption({ index: 1 });
  const meeting = host.getByRole('link', { name: 'Use the meeting link' });
  assert.equal(await meeting.getAttribute('href'), MEETING);
  await until('a level', () => host.locator('meter').evaluate((meter) => meter.value > 0.1));
  await browser.accessible(host, 'the call lobby');
  await button(host, 'Join call').click();
  await guest.getByText('In the call: Ines Duarte').waitFor();
  await button(guest, 'Open call').press('Enter');
  await button(guest, 'Join call').press('Enter');
  await Promise.all([inPhase(host, 'connected'), inPhase(guest, 'connected')]);

  // The call continues while the page changes from the lobby to the interview.
  const { sha256 } = await as(sam, 'GET', '/consent');
  await as(sam, 'POST', '/consent', { given: true, sha256 });
  await as(ines, 'POST', '/start', {});
  await Promise.all([sees(host, sam), sees(guest, ines), hears(host, 1), hears(guest, 1)]);

  await host.evaluate(() => {
    const { getUserMedia } = MediaDevices.prototype;
    MediaDevices.prototype.getUserMedia = function (wanted) {
      window.transcribed = wanted.audio.deviceId.exact;
      return getUserMedia.call(this, wanted);
    };
  });
  await host.keyboard.press('m');
  await button(host, 'Turn on transcription').click();
  await host.getByText('Muted: nothing is being transcribed').waitFor();
  await tile(guest, ines).getByText('Muted').waitFor({ state: 'attached' });
  const [called, transcribed] = await host.evaluate(() => [
    window.connection.getSenders()[0].track.getSettings().deviceId,
    window.transcribed,
  ]);
  assert.ok(called !== 'default' && called === transcribed, 'both use the chosen microphone');
  await host.keyboard.press('m');
  await host.getByText('Your microphone is on', { exact: true }).waitFor();
  await hears(guest, 1);

  await button(guest, 'Captions').click();
  await say(host, id, ines, 'Tell me about a night shift.');
  await guest.locator('[data-captions]').getByText('Ines Duarte: Tell me about a night').waitFor();
  await guest.keyboard.press('v');
  await tile(host, sam).locator('video').waitFor({ state: 'detached' });
  await guest.keyboard.press('v');
  await sees(host, sam);

  await button(host, 'Share screen').click();
  const screen = guest.getByRole('figure', { name: 'Screen shared by Ines' }).locator('video');
  await until('the shared screen', () => screen.evaluate((video) => video.videoWidth > 0));
  await button(host, 'Stop sharing').click();
  await screen.waitFor({ state: 'detached' });
  await browser.look(guest, 'call');

  // The node's only lasting child forwards the calls. The pages recover from its death unaided.
  await guest.evaluate(() => (window.lost = window.connection));
  execFileSync('pkill', ['-KILL', '-P', String(server.child.pid), '-f', 'forward-calls']);
  await until('a new connection', () => guest.evaluate(() => window.lost !== window.connection));
  await Promise.all([inPhase(host, 'connected'), inPhase(guest, 'connected')]);
  await Promise.all([sees(host, sam), sees(guest, ines), hears(host, 1), hears(guest, 1)]);

  await button(guest, 'Leave call').click();
  await host.getByText('You are the only one in the call.').waitFor();
  assert.equal(await guest.evaluate(() => document.activeElement.textContent.trim()), 'Open call');
});
