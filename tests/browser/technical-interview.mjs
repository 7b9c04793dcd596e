// Two interviewers in Chromium and a candidate in Firefox hold a technical interview on three
// nodes, from the emailed links to submitted scorecards. The leader is killed while they type.
//
// It is not part of `npm test`. It needs Firefox (`FIREFOX_BIN`), which it drives over WebDriver
// BiDi. Screenshots go to `shots/technical-*.png`.
//
//   GREENROOM_BIN=... node --test-reporter=spec technical-interview.mjs
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before } from 'node:test';
import { firefox } from 'playwright-core';
import { Browser, resize } from './browser.mjs';
import { fakeDevices, inPhase, tile, until } from './call.mjs';
import { button, link, story, submitScorecard } from './hiring.mjs';
import { Cluster } from './pad-cluster.mjs';
import * as code from './pad-steps.mjs';
import * as room from './room-steps.mjs';

const FIREFOX_PREFERENCES = {
  'media.navigator.streams.fake': true,
  'media.navigator.permission.disabled': true,
  'media.autoplay.default': 0,
  'media.peerconnection.ice.loopback': true,
};
const SOLUTION = `def can_spend(prices: list[int], value: int) -> bool:
    seen = set()
    for price in prices:
        if value - price in seen:
            return True
        seen.add(price)
    return False


print(can_spend([12, 30, 8, 25], 33))
`;
const NOTE = 'Chose a set at once, and said why.';

const folder = mkdtempSync(join(tmpdir(), 'greenroom-interview-'));
const emails = [];
// A mock SMTP server that accepts everything.
const smtp = createServer((socket) => {
  let body = null;
  socket.on('error', () => undefined).write('220 ready\r\n');
  createInterface({ input: socket, crlfDelay: Infinity }).on('line', (line) => {
    if (body !== null && line !== '.') return void (body += `${line}\n`);
    if (body !== null) emails.push(body.replaceAll('=\n', '').replaceAll('=3D', '='));
    body = line === 'DATA' ? '' : null;
    socket.write(body === null ? '250 ok\r\n' : '354 go on\r\n');
  });
});
const browsers = [];
const pages = {};
const step = story(pages);
const firefoxErrors = [];
let cluster;
let position;
let path;
let api;
let ilse;
let mei;
let ada;

const everyone = (act) => Promise.all([ilse, mei, ada].map(act));
const shot = (page, name) =>
  page.screenshot({ path: new URL(`./shots/technical-${name}.png`, import.meta.url).pathname });

async function emailedLink({ email }) {
  const isInvitation = (text) => text.includes(`<${email}>`) && text.includes('METHOD:REQUEST');
  const invitation = await until(`the invitation to ${email}`, () => emails.find(isInvitation));
  return new RegExp(`${cluster.url}/\\S+`).exec(invitation)[0];
}

async function openChromium(colour) {
  const browser = await Browser.open(cluster.url, { flags: fakeDevices(folder, colour) });
  browsers.push(browser);
  const page = await browser.person();
  await resize(page, code.LAPTOP);
  return page;
}

async function openFirefox() {
  const browser = await firefox.launch({
    channel: 'moz-firefox',
    executablePath: process.env.FIREFOX_BIN ?? '/usr/bin/firefox-esr',
    firefoxUserPrefs: FIREFOX_PREFERENCES,
  });
  browsers.push(browser);
  const page = await browser.newPage({ viewport: code.LAPTOP });
  page.setDefaultTimeout(120_000);
  page.on('pageerror', (error) => firefoxErrors.push(String(error)));
  return page;
}

// Waits until the page has played further video frames of this person.
async function seesVideo(page, person) {
  const video = tile(page, person).locator('video');
  const frames = () => video.evaluate((one) => one.getVideoPlaybackQuality().totalVideoFrames);
  let last = await frames();
  await until(`video of ${person.name}`, async () => last < (last = await frames()));
}

async function callWorks() {
  await everyone((page) => inPhase(page, 'connected'));
  await Promise.all([
    seesVideo(ilse, position.candidate),
    seesVideo(mei, position.candidate),
    ...position.staff.map((person) => seesVideo(ada, person)),
  ]);
}

// The candidate runs code in Firefox and an interviewer runs it in Chromium. The third sees both.
async function bothRun(source, outcome, output = /(?:)/) {
  await code.write(ada, source);
  await code.shows(ilse, source);
  for (const [page, name] of [[ada, 'Ada Testwell'], [ilse, 'Ilse Brandt']]) {
    await code.run(page);
    await code.results(mei).getByText(`Run by ${name}`).waitFor();
    await code.results(mei).getByText(outcome).waitFor();
    assert.match(await code.results(mei).getByRole('group').innerText(), output);
  }
}

before(async () => {
  await once(smtp.listen(0, '127.0.0.1'), 'listening');
  cluster = await Cluster.start({
    GREENROOM_MAIL_HOST: '127.0.0.1',
    GREENROOM_MAIL_PORT: String(smtp.address().port),
    GREENROOM_MAIL_SECURITY: 'none',
    GREENROOM_MAIL_FROM: 'interviews@example.org',
  });
  position = await code.createPosition(cluster.nodes[0], cluster.url, ['Ilse Brandt', 'Mei Chen']);
  await cluster.grow();
  path = `/interviews/${await position.schedule()}`;
  api = await code.apiAs(cluster.url, position.staff[0]);
  [ilse, mei, ada] = [await openChromium(0), await openChromium(1), await openFirefox()];
  Object.assign(pages, { ilse, mei, ada });
});

after(async () => {
  for (const browser of browsers) await browser.close();
  await cluster?.remove();
  smtp.close();
  rmSync(folder, { recursive: true });
});

step('everyone follows their emailed link and joins the call', async () => {
  await ada.goto(await emailedLink(position.candidate));
  await room.inLobby(ada);
  await shot(ada, 'lobby');
  await room.joinCall(ada);
  for (const [n, page] of [ilse, mei].entries()) {
    await page.goto(await emailedLink(position.staff[n]));
    await code.signIn(page, position.staff[n].email);
    await room.joinCall(page);
  }
  await callWorks();
  await ilse.locator('[data-room="live"]').waitFor();
});

step('the candidate solves the first problem in Python', async () => {
  await room.nextQuestion(ilse);
  await everyone((page) => code.shows(page, 'def can_spend'));
  await bothRun(SOLUTION, '5 of 5 example tests passed', /^True/);
  await room.writeNote(mei, NOTE);
  await shot(mei, 'interviewer');
  await shot(ada, 'candidate');
});

step('no keystroke is lost when the leader is killed while two people type', async () => {
  const answer = '# Each price is looked up once, so the time is linear.';
  const question = '# How does the running time grow with the prices?\n';
  const leader = await cluster.leader();
  await code.editor(ada).press('ControlOrMeta+End');
  await code.editor(mei).press('ControlOrMeta+Home');
  await Promise.all([
    ada.keyboard.type(answer, { delay: 150 }),
    mei.keyboard.type(question, { delay: 150 }),
    code.shows(ilse, '# Each price').then(() => cluster.kill(leader)),
  ]);
  const expected = question + SOLUTION + answer;
  await everyone((page) => code.shows(page, expected));
  assert.equal((await api('GET', `${path}/pad`)).text, expected);
  await code.cursorOf(ilse, 'Ada Testwell').waitFor();
  await callWorks();
  await shot(ilse, 'after-failover');
});

step('an endless loop, a memory bomb and a request to the API end only their run', async () => {
  await room.nextQuestion(ilse);
  await everyone((page) => code.shows(page, 'def is_balanced'));
  const me = `${cluster.url}/api/v1/me`;
  await bothRun('while True:\n    pass', 'Stopped at the time limit');
  await bothRun('a = []\nwhile True:\n    a.append(bytearray(10**7))', 'Stopped at the memory');
  const request = `import js\nresponse = await js.fetch("${me}")\nprint("status", response.status)`;
  await bothRun(request, 'Ended with an error', /Error/);
  console.log(await code.results(mei).innerText());

  await code.chooseLanguage(ada, 'JavaScript');
  await bothRun('for (;;);', 'Stopped at the time limit');
  await bothRun('const a = [];\nfor (;;) a.push(new Array(1e6).fill(1));', 'Stopped at the memory');
  await bothRun(`fetch("${me}").then(console.log);`, 'Ended with an error', /fetch.* not defined/);
  await callWorks();
});

step('both interviewers submit a scorecard, and the debrief has the code', async () => {
  await room.endForEveryone(ilse);
  await mei.waitForURL('**/scorecards/*');
  for (const page of [ilse, mei]) {
    const rows = page.locator('[data-competency]');
    await rows.first().waitFor();
    for (const row of await rows.all()) {
      await row.getByRole('radio', { name: /^4/ }).check();
      await row.getByLabel(/^Evidence for/).fill('Solved it in linear time, and tested it.');
    }
    await page.getByLabel('Yes', { exact: true }).check();
    await submitScorecard(page);
  }
  await link(mei, 'Go to the debrief').click();
  await mei.getByText(NOTE).first().waitFor();
  await mei.getByRole('radio', { name: 'Code' }).check();
  const first = mei.getByRole('article').filter({ hasText: 'gift card' });
  await first.getByText('so the time is linear').waitFor();
  await button(first, 'Run again').click();
  await first.getByText('Run in your browser').getByText('5 of 5').waitFor({ timeout: 180_000 });
  await shot(mei, 'debrief');
  await shot(ada, 'end');
  assert.deepEqual([...firefoxErrors, ...browsers.flatMap((one) => one.trouble ?? [])], []);
});
