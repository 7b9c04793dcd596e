// A live room off its planned path: reopened, with two interviewers at once, and with typed text.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, PASSWORD, see } from './hiring.mjs';
import * as room from './room-steps.mjs';
import { step } from './step.mjs';
import { interview, QUESTIONS } from './undo/records.mjs';
import { inMinutes, World } from './undo/world.mjs';

const ANSWER = 'I trained on this ward, and I want to come back to it.';
const UNSENT = 'Last week, when a dose looked too high, I';
const OWN = 'Which shifts suit you?';
const world = new World();
let browser, record, amara, ilse, dana;

const ended = () => dana.getByText('The interview has ended, and');

async function signIn(role) {
  const page = await browser.person();
  await page.goto(`${world.server.url}/signin?next=/rooms/${record.id}`);
  await page.getByLabel('Email').fill(`${role}@example.org`);
  await page.getByLabel('Password', { exact: true }).fill(PASSWORD);
  await button(page, 'Sign in').click();
  return page;
}

before(async () => {
  await world.start();
  browser = await Browser.open(world.server.url);
  record = await interview(world, 0);
  amara = await signIn('admin');
  dana = await browser.person();
  await dana.goto(record.url);
});

after(async () => {
  await browser?.close();
  await world.server.remove();
});

step('a reopened interview returns to its lobby, in an open page and in a new one', async () => {
  await room.agree(dana);
  await room.join(dana);
  await room.join(amara);
  await room.start(amara);
  await room.nextQuestion(amara);
  await room.writeNote(amara, 'The line was dead.');
  await room.endForEveryone(amara);
  await ended().waitFor();
  await world.reported(record.room);

  await button(amara, 'It did not take place').click();
  await see(browser, amara, 'reset-interview');
  assert.equal((await world.admin('GET', record.room)).state, 'finished');
  await button(amara.getByRole('dialog'), 'It did not take place').click();
  await room.inLobby(dana);

  await world.admin('PUT', `${record.room}/appointment`, { starts_at: inMinutes(10), minutes: 30, time_zone: 'UTC' });
  await dana.reload();
  await room.join(dana);
  await amara.goto(`${world.server.url}/rooms/${record.id}`);
  await room.join(amara);
  await room.start(amara);
});

step('two interviewers who select Next together ask one question', async () => {
  ilse = await signIn('interviewer');
  await room.join(ilse);
  await room.openTab(ilse, 'Guide');
  const pressAt = (page, time) =>
    button(page, 'Ask the first question').evaluate((next, at) => {
      while (Date.now() < at);
      next.click();
    }, time);
  await button(ilse, 'Ask the first question').waitFor();
  const together = Date.now() + 1000;
  await Promise.all([pressAt(amara, together), pressAt(ilse, together)]);

  for (const page of [amara, ilse]) await page.getByRole('heading', { name: QUESTIONS[0] }).waitFor();
  await room.answer(dana, ANSWER);
  await ilse.locator('[data-typed]').getByText(ANSWER).waitFor();
  const { questions } = await world.admin('GET', record.room);
  assert.deepEqual(questions.filter((one) => one.asked_seq).map((one) => one.text), [QUESTIONS[0]]);
  for (const page of [amara, ilse]) assert.equal(await page.locator('.notices [role="alert"]').count(), 0);
  await browser.look(ilse, 'room-typed-answer');
  await ilse.context().close();
});

step('an interviewer’s own question survives a reload', async () => {
  await button(amara, 'All questions').click();
  await amara.getByLabel('Your question').fill(OWN);
  await amara.reload();
  await amara.getByLabel('Your question').waitFor();
  assert.equal(await amara.getByLabel('Your question').inputValue(), OWN);
  await button(amara, 'Ask').click();
  await dana.getByRole('heading', { name: OWN }).waitFor();
});

step('an unsent answer is announced before the end, and stays with its author after it', async () => {
  await dana.getByLabel('Your answer', { exact: true }).fill(UNSENT);
  await amara.getByText(`${record.name} is typing an answer`).waitFor();
  await button(amara, 'End interview').first().click();
  await amara.getByRole('dialog').getByText('is still typing an answer').waitFor();
  assert.equal(await amara.getByText(UNSENT).count(), 0);
  await button(amara, 'End for everyone').click();

  await ended().waitFor();
  await dana.reload();
  await dana.getByText('This answer was not sent').waitFor();
  assert.equal(await dana.getByLabel(OWN).inputValue(), UNSENT);
  await see(browser, dana, 'unsent-answer');
});
