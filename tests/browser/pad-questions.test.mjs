// Each question keeps its code, whatever the interviewer does.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser, resize } from './browser.mjs';
import { until } from './call.mjs';
import { button } from './hiring.mjs';
import * as code from './pad-steps.mjs';
import * as room from './room-steps.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const FIRST = 'def can_spend(prices, value):\n    return any(value - p in prices for p in prices)';
const SECOND = 'def is_balanced(text):\n    return text.count("(") == text.count(")")';

const server = new Server();
const pages = {};
let browser;
let api;
let path;
let ilse;
let ada;
let firstQuestion;
// While this is set, the candidate's edits do not reach the server.
let losesEdits = false;

const choose = (page, index) => code.pad(page).getByLabel('Code for').selectOption({ index });
const stored = async () => (await api('GET', `${path}/pad/questions`)).items;

async function bothSee(text) {
  for (const page of [ilse, ada]) {
    await until(text, async () => (await code.codeIn(code.editor(page))) === text);
  }
}

async function append(text) {
  await code.editor(ada).press('ControlOrMeta+End');
  await ada.keyboard.type(text);
}

async function fromPadMenu(page, name) {
  await button(page, 'More code pad actions').click();
  await button(page, name).click();
}

// Serves the starter code as a kit that was saved on Windows has it.
async function withCarriageReturns(route) {
  const response = await route.fetch();
  const toWindows = (key, value) => (key === 'starter' ? value.replaceAll('\n', '\r\n') : value);
  await route.fulfill({ json: JSON.parse(await response.text(), toWindows) });
}

before(async () => {
  browser = await Browser.open(await server.start());
  const position = await code.createPosition(server, server.url, ['Ilse Brandt']);
  const id = await position.schedule();
  path = `/interviews/${id}`;
  const guest = await position.api('POST', `${path}/members/${position.candidate.id}/link`, {});
  [ilse, ada] = [await browser.person(), await browser.person()];
  Object.assign(pages, { ilse, ada });
  await ada.routeWebSocket(/./, (socket) => {
    const upstream = socket.connectToServer();
    socket.onMessage((frame) => {
      if (!losesEdits || JSON.parse(frame).type !== 'edit') upstream.send(frame);
    });
  });
  for (const page of [ilse, ada]) await page.route('**/code-tasks', withCarriageReturns);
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

step('starter code loses its carriage returns', async () => {
  firstQuestion = await room.nextQuestion(ilse);
  await code.shows(ada, 'def can_spend');
  assert.doesNotMatch((await stored())[0].text, /\r/);
  for (const page of [ilse, ada]) await page.unrouteAll({ behavior: 'wait' });
});

step('N keeps the code, with typing that had not reached the server', async () => {
  await code.write(ada, FIRST);
  await bothSee(FIRST);
  losesEdits = true;
  await append(' # unsent');
  await ilse.keyboard.press('n');
  await code.shows(ada, 'def is_balanced');
  losesEdits = false;
  await until('the draft', async () => (await stored())[0].text === `${FIRST} # unsent`);
  assert.doesNotMatch(await code.codeIn(code.editor(ada)), /unsent/);
  await code.write(ada, SECOND);
  await bothSee(SECOND);
});

step('going back brings the code back for everyone, also after a reload', async () => {
  await button(ilse, 'All questions').click();
  await ilse.getByRole('button', { name: /^Notes.*gift card/ }).click();
  await button(ilse, 'Show its code to everyone').click();
  await bothSee(`${FIRST} # unsent`);
  await ada.reload();
  await append('!');
  await bothSee(`${FIRST} # unsent!`);
  await choose(ada, 1);
  await bothSee(SECOND);
});

step('what the interviewer deleted can be restored', async () => {
  await code.editor(ilse).press('ControlOrMeta+a');
  await ilse.keyboard.type('n');
  await bothSee('n');
  await fromPadMenu(ada, 'Earlier code and runs');
  const restore = ada.getByRole('button', { name: /^Restore: .*Before Ilse Brandt changed it/ });
  await restore.waitFor();
  await browser.look(ada, 'code-versions');
  await resize(ada, code.LAPTOP);
  await restore.click();
  await bothSee(SECOND);
  await fromPadMenu(ilse, 'Reset to the starter code');
  await code.shows(ada, 'def is_balanced(formula');
  await button(ilse, 'Undo').click();
  await bothSee(SECOND);
});

step('asking again and undoing the start bring back the code', async () => {
  await room.ask(ilse, firstQuestion);
  await bothSee(`${FIRST} # unsent!`);
  await room.fromMenu(ilse, 'Undo start');
  await room.start(ilse);
  await room.nextQuestion(ilse);
  await room.nextQuestion(ilse);
  await bothSee(SECOND);
});

step('the end keeps the last typing, and the scorecard shows code that never ran', async () => {
  losesEdits = true;
  await append(' # last');
  await room.endForEveryone(ilse);
  await until('the last typing', async () => JSON.stringify(await stored()).includes('# last'));
  await button(ilse, 'Code, notes and chat').click();
  await ilse.getByRole('radio', { name: 'Code', exact: true }).check();
  const review = ilse.getByRole('region', { name: 'Code', exact: true });
  await review.getByText('# unsent!').waitFor();
  await review.getByText('text.count').first().waitFor();
  assert.deepEqual(browser.trouble, []);
});

step('the debrief says which questions were answered in code, and links to it', async () => {
  const { kit } = await api('GET', `${path}/kit`);
  const ratings = kit.competencies.map(({ id }) => ({ competency: id, rating: 4, evidence: 'Seen in the pad.' }));
  await ilse.goto(server.url);
  await api('PUT', `${path}/scorecards/me`, { ratings, recommendation: 'yes', summary: 'Sound code.' });
  await api('POST', `${path}/scorecards/me/submit`, {});
  await ilse.goto(server.url + path.replace('interviews', 'debriefs'));

  const { competency } = kit.questions.find(({ text }) => text === firstQuestion);
  const { name } = kit.competencies.find(({ id }) => id === competency);
  await ilse.getByRole('table').getByRole('button', { name }).click();
  await ilse.getByRole('link', { name: 'Answered in code' }).first().click();
  await ilse.getByRole('region', { name: 'Code', exact: true }).getByText('# unsent!').waitFor();
});
