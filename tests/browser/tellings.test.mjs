// Telling a story without a model: with cue words, from memory, and after stopping part way. The
// texts are model-written.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { request } from './call.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const LOGIN = { email: 'admin@example.org', password: 'a quiet river at dawn' };
const QUESTIONS = ['When did you improve a routine at the desk?', 'Why do you like the desk?'];
const FACTS = [
  { text: 'Many owners missed their appointments.', part: 'problem', cue: 'Missed appointments' },
  { text: 'I rang every owner the afternoon before.', part: 'action', cue: 'Afternoon calls' },
  { text: 'No-shows went from ten a week to three.', part: 'result', cue: 'Ten to three' },
];
const TELLING =
  'At the clinic many owners did not turn up, so I started to phone all of them the day before.';

let server;
let browser;
let page;
let token;
let practice;

const call = (method, path, body) => request(server.url, method, path, body, token);
const button = (name) => page.getByRole('button', { name, exact: true });
const box = () => page.getByRole('textbox', { name: 'Your answer' });

async function tell() {
  await box().fill(TELLING);
  await button('Done').click();
  await page.getByText('Tick the facts that you told').waitFor();
}

async function tick(index, count) {
  await page.getByRole('checkbox', { name: FACTS[index].text }).check();
  await page.getByText(`You told ${count} of your 3 facts`).waitFor();
}

before(async () => {
  server = new Server();
  await server.start();
  const setup = { token: server.setupLink().split('#').at(-1), organisation: 'Lighthouse' };
  token = (await call('POST', '/setup', { ...setup, display_name: 'Nora', ...LOGIN })).access_token;
  const { items } = await call('POST', '/me/questions', { texts: QUESTIONS });
  const question_ids = QUESTIONS.map((asked) => items.find(({ text }) => text === asked).id);
  const story = { title: 'Calls to 40 owners', facts: FACTS, question_id: question_ids[0] };
  await call('POST', '/me/stories', story);
  practice = await call('POST', '/me/practices', { style: 'coached', question_ids });

  browser = await Browser.open(server.url);
  page = await browser.person();
  await page.goto(`${server.url}/rooms/${practice.id}`);
  await page.getByLabel('Email').fill(LOGIN.email);
  await page.getByLabel('Password', { exact: true }).fill(LOGIN.password);
  await button('Sign in').click();
});

after(async () => {
  await browser?.close();
  await server?.remove();
});

step('the first telling has cue words, and its result names the fact to add', async () => {
  await page.getByText('Afternoon calls').waitFor();
  await browser.look(page, 'telling-cues');
  await tell();
  await tick(1, 1);
  await page.getByText('Next time, end on your result').waitFor();
  await browser.look(page, 'telling-ticks');
  await tick(2, 2);
});

step('the next one is from memory, also after a reload', async () => {
  await button('Again, from memory').click();
  await button('Show cue words').waitFor();
  await page.reload();
  await button('Show cue words').waitFor();
  assert.equal(await page.getByText('Afternoon calls').count(), 0);
  await page.getByRole('heading', { name: 'Calls to … owners' }).waitFor();
  assert.equal(await box().inputValue(), '');

  await tell();
  await tick(1, 1);
  await tick(2, 2);
  await page.getByText('Tell it from memory on another day, and it is ready.').waitFor();
});

step('any story can be chosen for a question without one', async () => {
  await button('Continue').click();
  await button('Tell one of your stories').click();
  await page.getByLabel('Tell one of your stories').selectOption('Calls to 40 owners');
  await button('Show cue words').click();
  await page.getByText('Afternoon calls').waitFor();
});

step('the feedback of a practice that was stopped part way can be opened again', async () => {
  await page.goto(`${server.url}/progress`);
  await page.getByRole('link', { name: 'Feedback so far' }).click();
  await page.getByRole('article').getByText(QUESTIONS[0]).click();
  await page.getByText('You told 2 of your 3 facts').waitFor();
  await page.getByRole('link', { name: 'Resume' }).waitFor();
  await browser.look(page, 'feedback-so-far');
});

step('a question’s panel counts facts, and a deleted story is no error', async () => {
  const [question] = (await call('POST', '/me/questions', { texts: ['Why the desk?'] })).items;
  const story = await call('POST', '/me/stories', { title: 'Calls', facts: FACTS, question_id: question.id });
  const told = await call('POST', '/me/practices', { style: 'coached', story_ids: [story.id] });
  await page.goto(`${server.url}/rooms/${told.id}`);
  await tell();
  await tick(1, 1);

  await call('DELETE', `/me/stories/${story.id}`);
  await button('Again, with cue words').click();
  await page.getByText('This story is no longer saved').first().waitFor();
  await box().waitFor();
  assert.equal(await page.getByRole('alert').filter({ hasText: /\S/ }).count(), 0);

  await page.goto(`${server.url}/questions?question=${question.id}`);
  await page.getByText('1 of 3 facts').first().waitFor();
  assert.equal(await page.getByText(/of 3 key points|Which key points/).count(), 0);
});

step('cue notes that were saved through the API become the cue words of a telling', async () => {
  const [{ id }] = (await call('POST', '/me/questions', { texts: ['Why the late shift?'] })).items;
  await call('PUT', `/me/questions/${id}/notes`, { text: 'Evening queue', revision: 0 });
  const late = await call('POST', '/me/practices', { style: 'coached', question_ids: [id] });

  await page.goto(`${server.url}/rooms/${late.id}`);
  await page.locator('[data-telling]').getByText('Evening queue').waitFor();
});

step('until an upgrade is finalized, cue notes and kept answers are shown and edited', async () => {
  await server.command('upgrade', 'undo', '--yes');
  await server.kill();
  await server.start();
  const [{ id }] = (await call('GET', '/me/questions?q=late+shift')).items;

  await page.goto(`${server.url}/questions?question=${id}`);
  for (const [name, text] of [
    ['Edit cue notes', 'Evening queue, two tills'],
    ['Edit kept answer', 'I like a busy evening.'],
  ]) {
    await button(name).click();
    await page.getByRole('dialog').getByRole('textbox').fill(text);
    await button('Save').click();
    await page.getByRole('paragraph').getByText(text).waitFor();
  }
  await browser.look(page, 'notes-before-stories');

  await page.goto(`${server.url}/answer-sheet`);
  await page.getByText('two tills').waitFor();
  await page.getByText('I like a busy evening.').waitFor();
  const late = await call('POST', '/me/practices', { style: 'coached', question_ids: [id] });
  await page.goto(`${server.url}/rooms/${late.id}`);
  await page.getByText('two tills').waitFor();
});
