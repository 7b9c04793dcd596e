// An interviewer and a candidate share the code pad, and the debrief replays it.
// `technical-interview.mjs` holds a whole interview on a cluster, with Firefox.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser, resize } from './browser.mjs';
import { until } from './call.mjs';
import { button } from './hiring.mjs';
import * as code from './pad-steps.mjs';
import * as room from './room-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const SOLUTION =
  'function canSpend(prices, value) {\n' +
  '  return prices.some((price, n) => prices.slice(0, n).includes(value - price));\n' +
  '}\n';

const server = new Server();
const pages = {};
let browser;
let api;
let path;
let ilse;
let ada;

const stored = () => api('GET', `${path}/pad`);

before(async () => {
  browser = await Browser.open(await server.start());
  const position = await code.createPosition(server, server.url, ['Ilse Brandt']);
  const id = await position.schedule();
  path = `/interviews/${id}`;
  const guest = await position.api('POST', `${path}/members/${position.candidate.id}/link`, {});
  [ilse, ada] = [await browser.person(), await browser.person()];
  Object.assign(pages, { ilse, ada });
  await ilse.goto(`${server.url}/rooms/${id}`);
  await code.signIn(ilse, position.staff[0].email);
  api = await code.apiAs(server.url, position.staff[0]);
  await code.enterAsGuest(ada, guest.invite_url);
  for (const page of [ilse, ada]) await room.join(page);
  await room.start(ilse);
});

after(async () => {
  await browser?.close();
  await server.remove();
});

step('a question opens its starter code, and both type in it', async () => {
  await room.nextQuestion(ilse);
  await code.shows(ada, 'def can_spend');
  await code.chooseLanguage(ada, 'JavaScript');
  await code.shows(ilse, 'function canSpend');
  await button(ilse, 'Solution').waitFor();
  assert.equal(await button(ada, 'Solution').count(), 0);

  await code.editor(ilse).press('ControlOrMeta+a');
  await ilse.keyboard.type('typed over');
  await code.shows(ada, 'typed over');
  await code.write(ada, SOLUTION.replaceAll('\n', '\r\n'));
  await code.shows(ilse, 'prices.some');
  await code.editor(ilse).press('ControlOrMeta+Home');
  await Promise.all([
    ilse.keyboard.type('// What about 😀?\n', { delay: 30 }),
    ada.keyboard.type('console.log(canSpend([1, 2], 3));', { delay: 30 }),
  ]);
  const expected = `// What about 😀?\n${SOLUTION}console.log(canSpend([1, 2], 3));`;
  for (const page of [ilse, ada]) await code.shows(page, expected);
  assert.equal((await stored()).text, expected);
  await code.cursorOf(ilse, 'Ada Testwell').waitFor();

  await ada.keyboard.press('Escape');
  await ada.keyboard.press('Tab');
  assert.equal(await ada.locator(':focus').first().innerText(), 'Output');
  await code.paste(ada, 'x'.repeat(70_000));
  await ada.getByRole('alert').getByText('That does not fit').waitFor();
  assert.equal(await code.codeIn(code.editor(ada)), expected);
});

step('everyone sees a run, and an endless one can be stopped', async () => {
  await code.editor(ada).press('ControlOrMeta+End');
  await ada.keyboard.type(' for (;;);');
  await ada.keyboard.press('ControlOrMeta+Enter');
  await button(ada, 'Stop').click();
  await ada.getByText('You stopped the run.').waitFor();
  await code.editor(ada).press('ControlOrMeta+z');
  await code.run(ada);
  for (const text of ['Run by Ada Testwell', '5 of 5 example tests passed']) {
    await code.results(ilse).getByText(text).waitFor();
  }
  await browser.look(ilse, 'code-pad');
  await resize(ilse, code.LAPTOP);
});

step('code typed while the server is down shows as unsaved, and survives a reload', async () => {
  await server.kill();
  await code.editor(ada).press('ControlOrMeta+End');
  await ada.keyboard.type(' // offline');
  await code.pad(ada).getByText('Still trying to save').waitFor();
  const address = ada.url();
  ada.once('dialog', (dialog) => dialog.accept());
  await ada.goto('about:blank');
  await server.start();
  await ada.goto(address);
  await code.shows(ilse, '3)); // offline');
});

step('the next question keeps the code, and the review replays it', async () => {
  const { text } = await stored();
  await room.nextQuestion(ilse);
  await until('the next starter code', async () => (await stored()).text !== text);
  await code.shows(ada, (await stored()).text);
  await room.endForEveryone(ilse);
  await button(ilse, 'Code, notes and chat').click();
  await ilse.getByRole('radio', { name: 'Code', exact: true }).check();
  const first = ilse.getByRole('article').filter({ hasText: 'gift card' });
  const shown = () => code.codeIn(first.getByRole('textbox'));
  await first.getByText('// offline').waitFor();
  assert.equal(await shown(), text);
  await button(first, 'Replay').click();
  await first.getByRole('slider').fill('0');
  assert.match(await shown(), /^def can_spend/);
  await first.getByText('1 run').click();
  await button(first, 'Show this version').click();
  await until('the code that ran', async () => (await shown()) === text.replace(' // offline', ''));
  await browser.look(ilse, 'code-review');
});
