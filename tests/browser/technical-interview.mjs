// Two interviewers in Chromium and a candidate in Firefox hold a technical interview on three
// nodes, from the emailed links to submitted scorecards. The leader is killed while they type.
//
// `tests/nightly.sh` runs it. It needs Firefox (`FIREFOX_BIN`), which it drives over WebDriver
// BiDi. Firefox makes no calls over loopback, so the script also needs root and iproute2 for a
// network of its own. Screenshots go to `shots/technical-*.png`.
//
//   GREENROOM_BIN=... unshare --net --mount node technical-interview.mjs
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before } from 'node:test';
import { Browser, resize } from './browser.mjs';
import { Network, run } from './call-namespaces.mjs';
import { fakeDevices, inPhase, until } from './call.mjs';
import { button, link, submitScorecard } from './hiring.mjs';
import { Cluster } from './pad-cluster.mjs';
import * as code from './pad-steps.mjs';
import * as room from './room-steps.mjs';
import { step } from './step.mjs';
import { Firefox } from './technical-interview-firefox.mjs';

const EDITOR = '[aria-label="Code pad"] .editor .host';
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

const network = new Network('10.77.0');
const folder = mkdtempSync(join(tmpdir(), 'greenroom-interview-'));
const emails = [];
// A mock SMTP server that accepts everything.
const smtp = createServer((socket) => {
  let body = null;
  socket.on('error', () => undefined).write('220 ready\r\n');
  const lines = createInterface({ input: socket, crlfDelay: Infinity }).on('error', () => undefined);
  lines.on('line', (line) => {
    if (body !== null && line !== '.') return void (body += `${line}\n`);
    if (body !== null) emails.push(body.replaceAll('=\n', '').replaceAll('=3D', '='));
    body = line === 'DATA' ? '' : null;
    socket.write(body === null ? '250 ok\r\n' : '354 go on\r\n');
  });
});
const browsers = [];
const pages = {};
const ada = new Firefox();
let cluster;
let position;
let path;
let api;
let ilse;
let mei;

const shot = (page, name) =>
  page.screenshot({ path: new URL(`./shots/technical-${name}.png`, import.meta.url).pathname });

async function emailedLink({ email }) {
  const recipient = new RegExp(`^To: .*${email}`, 'm');
  const isInvitation = (text) => recipient.test(text) && text.includes('METHOD:REQUEST');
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

// Waits until the page has played further video frames of this person.
async function seesVideo(page, { id, name }) {
  const frames = (person) =>
    document.querySelector(`[data-person="${person}"] video`)?.mozPaintedFrames ??
    document.querySelector(`[data-person="${person}"] video`)?.webkitDecodedFrameCount;
  let last = await page.evaluate(frames, id);
  await until(`video of ${name}`, async () => last < (last = await page.evaluate(frames, id)));
}

async function callWorks() {
  for (const page of [ilse, mei]) await inPhase(page, 'connected');
  await ada.waitFor('[data-call="connected"]');
  for (const page of [ilse, mei]) await seesVideo(page, position.candidate);
  for (const person of position.staff) await seesVideo(ada, person);
}

async function everyoneSees(part) {
  for (const page of [ilse, mei]) await code.shows(page, part);
  const read = (host) => {
    const lines = document.querySelector(host)?.shadowRoot.querySelectorAll('.cm-line') ?? [];
    return [...lines].map((line) => line.textContent).join('\n');
  };
  await until(`${part} in Firefox`, async () => (await ada.evaluate(read, EDITOR)).includes(part));
}

async function pasteInFirefox(source) {
  await ada.click(EDITOR);
  await ada.press('Control', 'a');
  const paste = (host, text) => {
    const event = new Event('paste', { bubbles: true, cancelable: true });
    event.clipboardData = { getData: () => text };
    document.querySelector(host).shadowRoot.querySelector('.cm-content').dispatchEvent(event);
  };
  await ada.evaluate(paste, EDITOR, source);
}

// The candidate runs code in Firefox and an interviewer runs it in Chromium. The third sees both.
async function bothRun(source, outcome, output = /(?:)/) {
  await pasteInFirefox(source);
  await everyoneSees(source);
  for (const name of ['Ada Testwell', 'Ilse Brandt']) {
    if (name === 'Ilse Brandt') await button(ilse, 'Run').click();
    else await ada.click('button', 'Run');
    await code.results(mei).getByText(`Run by ${name}`).waitFor({ timeout: 180_000 });
    await code.results(mei).getByText(outcome).waitFor();
    assert.match(await code.results(mei).getByRole('group').innerText(), output);
  }
}

before(async () => {
  network.create(1);
  // Firefox finds its own address through the default route.
  run(`ip route add default via ${network.address(0)}`);
  await once(smtp.listen(0, '127.0.0.1'), 'listening');
  cluster = await Cluster.start({
    GREENROOM_MEDIA_LISTEN: `${network.host}:0`,
    GREENROOM_MAIL_HOST: '127.0.0.1',
    GREENROOM_MAIL_PORT: String(smtp.address().port),
    GREENROOM_MAIL_SECURITY: 'none',
    GREENROOM_MAIL_FROM: 'interviews@example.org',
  });
  position = await code.createPosition(cluster.nodes[0], cluster.url, ['Ilse Brandt', 'Mei Chen']);
  await cluster.grow();
  path = `/interviews/${await position.schedule()}`;
  api = await code.apiAs(cluster.url, position.staff[0]);
  [ilse, mei] = [await openChromium(0), await openChromium(1)];
  await ada.open(mkdtempSync(join(folder, 'firefox-')), code.LAPTOP);
  Object.assign(pages, { ilse, mei, ada });
});

after(async () => {
  for (const browser of [ada, ...browsers]) await browser.close();
  await cluster?.remove();
  smtp.close();
  rmSync(folder, { recursive: true, maxRetries: 5 });
});

step('everyone follows their emailed link and joins the call', async () => {
  await ada.goto(await emailedLink(position.candidate));
  await ada.waitFor('[data-join]');
  await shot(ada, 'lobby');
  await ada.click('button', 'Join interview');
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
  await everyoneSees('def can_spend');
  await bothRun(SOLUTION, '5 of 5 example tests passed', /^True/);
  await room.writeNote(mei, NOTE);
  await shot(mei, 'interviewer');
  await shot(ada, 'candidate');
});

step('no keystroke is lost when the leader is killed while two people type', async () => {
  const answer = '# Each price is looked up once, so the time is linear.';
  const question = '# How does the running time grow with the prices?\n';
  const leader = await cluster.leader();
  await ada.click(EDITOR);
  await ada.press('Control', 'End');
  await code.editor(mei).press('ControlOrMeta+Home');
  await Promise.all([
    ada.type(answer, 150),
    mei.keyboard.type(question, { delay: 150 }),
    code.shows(ilse, '# Each price').then(() => cluster.kill(leader)),
  ]);
  const expected = question + SOLUTION + answer;
  await everyoneSees(expected);
  assert.equal((await api('GET', `${path}/pad`)).text, expected);
  await code.cursorOf(ilse, 'Ada Testwell').waitFor();
  await callWorks();
  await shot(ilse, 'after-failover');
});

step('an endless loop, a memory bomb and a request to the API end only their run', async () => {
  await room.nextQuestion(ilse);
  await everyoneSees('def is_balanced');
  const me = `${cluster.url}/api/v1/me`;
  await bothRun('while True:\n    pass', 'Stopped at the time limit');
  await bothRun('a = []\nwhile True:\n    a.append(bytearray(10**7))', 'Stopped at the memory');
  const request = `import js\nr = js.XMLHttpRequest.new()\nr.open("GET", "${me}", False)\nr.send()`;
  await bothRun(request, 'Ended with an error', /No module named 'js'/);

  await code.chooseLanguage(ilse, 'JavaScript');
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
  await mei.getByRole('tab', { name: 'Notes and transcript' }).click();
  await mei.getByText(NOTE).first().waitFor();
  await mei.getByRole('radio', { name: 'Code', exact: true }).check();
  const first = mei.getByRole('article').filter({ hasText: 'gift card' });
  await first.getByText('so the time is linear').waitFor();
  await first.getByText('The final code was not run.').waitFor();
  await button(first, 'Run').click();
  await first.getByText('Run in your browser').getByText('5 of 5').waitFor({ timeout: 180_000 });
  await shot(mei, 'debrief');
  await shot(ada, 'end');
  assert.deepEqual([...ada.errors, ...browsers.flatMap((one) => one.trouble)], []);
});
