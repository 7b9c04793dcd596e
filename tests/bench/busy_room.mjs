// Whether a live interview pauses while a large position expires and a long list is imported. Two
// people are in a call, and chat. The control is the same room before that work begins.
//
//     GREENROOM_BIN=BINARY node tests/bench/busy_room.mjs [APPLICATIONS]
//
// It fails if a socket closes, or a message takes five times as long as the control's slowest.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { setTimeout as sleep } from 'node:timers/promises';
import { Browser, screenshot } from '../browser/browser.mjs';
import * as call from '../browser/call.mjs';
import * as room from '../browser/room-steps.mjs';
import { Server } from '../browser/server.mjs';

const APPLICATIONS = Number(process.argv[2] ?? 3000);
const RATIO_MAX = 5;
const CONTROL_MS = 20_000;
const WORK_MS_MAX = 600_000;
const PAUSE_MS = 200;
const MEMBERS = [
  ['Ilse Brandt', 'interviewer'],
  ['Noor Haddad', 'candidate'],
];

const server = new Server();
let browser;
let sent = 0;

function sql(statement, ...values) {
  using db = new DatabaseSync(join(server.data, 'state.db'), { timeout: 10_000 });
  return db.prepare(statement).all(...values);
}

const applicants = (position) =>
  sql('SELECT count(*) AS n FROM applicant WHERE position = ?', position)[0].n;

// Runs in the page. Notes when each message is sent and shown, and counts closed sockets.
function watchChat() {
  Object.assign(window, { sentAt: {}, shownAt: {}, closes: 0 });
  const note = (times, text) => {
    for (const [, n] of String(text).matchAll(/Message (\d+)\./g)) times[n] ??= Date.now();
  };
  window.WebSocket = class extends WebSocket {
    constructor(...options) {
      super(...options);
      this.addEventListener('close', () => (window.closes += 1));
    }
    send(frame) {
      note(window.sentAt, frame);
      super.send(frame);
    }
  };
  new MutationObserver((changes) => {
    for (const node of changes.flatMap((change) => [...change.addedNodes])) {
      note(window.shownAt, node.textContent);
    }
  }).observe(document, { childList: true, subtree: true });
}

// Chats until `isOver`, prints what the reader saw, and returns the longest delay.
async function talk(name, writer, reader, isOver) {
  const startedAt = Date.now();
  const before = await call.statistics(reader);
  const delays = [];
  while (!isOver(Date.now() - startedAt)) {
    assert.ok(Date.now() - startedAt < WORK_MS_MAX, 'the work does not end');
    sent += 1;
    await writer.getByLabel('Message', { exact: true }).fill(`Message ${sent}.`);
    await writer.keyboard.press('Enter');
    const shown = await reader.waitForFunction((n) => window.shownAt[n], sent, { polling: 50 });
    delays.push((await shown.jsonValue()) - (await writer.evaluate((n) => window.sentAt[n], sent)));
    await sleep(PAUSE_MS);
  }

  const after = await call.statistics(reader);
  const seconds = (Date.now() - startedAt) / 1000;
  const [frozen] = call.growth(before, after, 'video', 'totalFreezesDuration');
  const [frames] = call.growth(before, after, 'video', 'framesDecoded');
  delays.sort((a, b) => a - b);
  console.log(
    `${name}, ${seconds.toFixed(0)} s: ${delays.length} messages, median ` +
      `${delays[delays.length >> 1]} ms, longest ${delays.at(-1)} ms; video at ` +
      `${(frames / seconds).toFixed(1)} frames a second, frozen for ${frozen.toFixed(1)} s`,
  );
  return delays.at(-1);
}

try {
  await server.start();
  const { id, people, admin } = await call.createInterview(server, server.url, MEMBERS, null);
  const asAdmin = (method, path, body) => call.request(server.url, method, path, body, admin);
  const importList = (position, title) => {
    const row = (_, n) => `${title} ${n},${title}${n}@example.org,Board`;
    const csv = ['Name,Email,Source', ...Array.from({ length: APPLICATIONS }, row)].join('\n');
    return asAdmin('POST', `/positions/${position}/candidates`, { csv });
  };

  const { id: closed } = await asAdmin('POST', '/positions', { title: 'Baker' });
  const { id: open } = await asAdmin('POST', '/positions', { title: 'Porter' });
  await importList(closed, 'Baker');
  await call.until('the first list', () => applicants(closed) === APPLICATIONS);
  await server.stop();
  sql('UPDATE position SET closed_at = (unixepoch() - 400 * 86400) * 1000 WHERE id = ?', closed);
  await server.start();

  browser = await Browser.open(server.url, { flags: call.fakeDevices(server.data, 0) });
  const pages = [];
  for (const person of people) {
    const page = await call.enter(browser, person, id, watchChat);
    await room.joinCall(page);
    pages.push(page);
  }
  for (const page of pages) {
    await call.inPhase(page, 'connected');
    await page.locator('[data-room="live"]').waitFor();
    await room.openTab(page, 'Chat');
  }
  const [interviewer, candidate] = pages;
  await call.hears(candidate, 1);
  const control = await talk('idle', interviewer, candidate, (ms) => ms > CONTROL_MS);

  const requests = Promise.all([
    asAdmin('PUT', '/admin/retention', { rules: [], application_days: 365 }),
    importList(open, 'Porter'),
  ]);
  const isDone = () => applicants(closed) === 0 && applicants(open) === APPLICATIONS;
  const [longest] = await Promise.all([talk('busy', interviewer, candidate, isDone), requests]);
  await screenshot(candidate, 'busy-room', false);

  for (const page of pages) assert.equal(await page.evaluate(() => window.closes), 0);
  assert.deepEqual(browser.trouble, []);
  assert.ok(longest <= RATIO_MAX * control, `a message took ${longest} ms`);
} finally {
  await browser?.close();
  await server.remove();
}
