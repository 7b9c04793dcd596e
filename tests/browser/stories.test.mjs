// From a pasted ad to stories: building one by keyboard and by voice, editing it, and using it for
// a second job. The ad, the CV and the replies are model-written, and the transcriber is a mock.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { after, before } from 'node:test';
import { Browser, resize } from './browser.mjs';
import { request } from './call.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const LOGIN = { email: 'admin@example.org', password: 'a quiet river at dawn' };
const VOICE = readFileSync(new URL('../speech/recordings/voice.flac', import.meta.url));
const AD =
  'Receptionist\n\nYour tasks\n- Stay calm and courteous with difficult callers\n' +
  '- Handle client files with discretion\n\nRequirements\n- Attention to detail';
const GERMAN_AD = 'Koch (m/w/d)\nWir suchen einen Koch, der mit uns in der Küche arbeitet.';
const CV =
  'Experience\n\nReceptionist, Elm Vets, 2019 to now\n- Introduced appointment reminder calls';
const REPLIES = [
  'I was on the front desk of a vet clinic, in my second year.',
  'About ten owners a week did not turn up.',
  'I asked a few of them why, and most had simply forgotten.',
  'No-shows went from about ten a week to three, and the other branch copied it.',
];
const PLACE = 'Receptionist, Elm Vets';
const LESSON = 'Ask people why before changing anything.';
const SPOKEN = 'I rang the next day’s bookings every afternoon.';
const INPUTS_MAX = 12;

const transcriber = createServer((incoming, response) => {
  incoming.resume().on('end', () => response.end(JSON.stringify({ text: SPOKEN })));
});
let server;
let browser;
let page;
let token;
let jobUrl;

const call = (method, path, body) => request(server.url, method, path, body, token);
const button = (name) => page.getByRole('button', { name, exact: true });
const link = (name) => page.getByRole('link', { name, exact: true });
const heading = (name) => page.getByRole('heading', { name, exact: true });
const box = (question) => page.getByRole('textbox', { name: question });
const facts = () => page.getByRole('list', { name: 'Facts' }).locator('bdi');
const rows = () => page.getByRole('table', { name: 'What they are likely to ask' }).getByRole('row');
const stories = async () => (await call('GET', '/me/stories')).items;

async function reply(question, text) {
  await box(question).fill(text);
  await page.keyboard.press('Enter');
}

async function changeFact(at, action) {
  const item = page.getByRole('list', { name: 'Facts' }).getByRole('listitem').nth(at);
  await item.getByRole('button', { name: /^Actions for/ }).click();
  await item.getByRole('button', { name: action, exact: true }).click();
}

// Runs in the page: a microphone that repeats a recording.
function installMicrophone(bytes) {
  MediaDevices.prototype.getUserMedia = async () => {
    const context = new AudioContext();
    const buffer = await context.decodeAudioData(Uint8Array.from(bytes).buffer);
    const source = new AudioBufferSourceNode(context, { buffer, loop: true });
    const destination = context.createMediaStreamDestination();
    source.connect(destination);
    source.start();
    window.secondsPlayed = () => context.currentTime;
    return destination.stream;
  };
}

before(async () => {
  await once(transcriber.listen(0, '127.0.0.1'), 'listening');
  server = new Server({
    GREENROOM_SPEECH_URL: `http://127.0.0.1:${transcriber.address().port}/inference`,
  });
  await server.start();
  const setup = { token: server.setupLink().split('#').at(-1), organisation: 'Lighthouse' };
  token = (await call('POST', '/setup', { ...setup, display_name: 'Nora', ...LOGIN })).access_token;
  await call('PUT', '/me/context', { cv_text: CV });
  browser = await Browser.open(server.url);
  page = await browser.person();
  await page.addInitScript(installMicrophone, [...VOICE]);
  await page.goto(`${server.url}/practise`);
  await page.getByLabel('Email').fill(LOGIN.email);
  await page.getByLabel('Password', { exact: true }).fill(LOGIN.password);
  await button('Sign in').click();
});

after(async () => {
  await browser?.close();
  await server?.remove();
  transcriber.close();
});

step('a pasted ad leads to a finished story in twelve inputs, in the person’s words', async () => {
  const questions = ['What was wrong', 'What did you do?', 'What was different', 'What did you learn'];
  const replies = [...REPLIES.slice(1), LESSON];
  const inputs = [
    () => box('Job ad').fill(AD),
    () => button('Plan my interview').click(),
    () => rows().filter({ hasText: 'Tell me about a time' }).getByRole('link').first().click(),
    () => button(PLACE).click(),
    ...questions.flatMap((question, at) => [
      () => box(question).fill(replies[at]),
      () => button(at === questions.length - 1 ? 'Save story' : 'Next').click(),
    ]),
  ];
  assert.ok(inputs.length <= INPUTS_MAX);
  for (const input of inputs) await input();

  await button('Tell it').waitFor();
  assert.deepEqual(await facts().allTextContents(), [
    `${PLACE}.`,
    REPLIES[1],
    'I asked a few of them why.',
    'Most had simply forgotten.',
    'No-shows went from about ten a week to three.',
    'The other branch copied it.',
    LESSON,
  ]);
});

step('a story is renamed, edited and reordered, and a removed fact comes back', async () => {
  await page.getByRole('button', { name: /^Actions for/ }).first().click();
  await button('Rename').click();
  await page.getByLabel('Name of the story').fill('Owners who forgot');
  await button('Save').click();
  await heading('Owners who forgot').waitFor();

  await changeFact(4, 'Edit fact');
  await page.getByRole('textbox', { name: 'Fact', exact: true }).fill('No-shows fell by 70%.');
  await button('Save').click();
  await page.getByText('Cue words: No-shows fell by 70%').waitFor();
  await changeFact(5, 'Move up');
  await facts().nth(4).getByText('The other branch').waitFor();
  await changeFact(0, 'Remove');
  await facts().nth(6).waitFor({ state: 'detached' });
  await button('Undo').click();
  await facts().first().getByText(PLACE).waitFor();
  await browser.look(page, 'story');

  await link('Back to the job').click();
  await page.getByText(/^1 of \d+ has a story$/).waitFor();
  jobUrl = page.url();
  await browser.look(page, 'job-stories');
});

step('a vague reply and only “we” get one more question, and a reload loses nothing', async () => {
  await link('Stories').click();
  await link('Build a story').click();
  await button('Start from your CV or an earlier answer').click();
  await button('Introduced appointment reminder calls').click();
  await reply('Where and when', 'At work.');
  await reply('Which place was it', REPLIES[0]);
  await reply('What was wrong', REPLIES[1]);
  await reply('What did you do?', 'We changed how the desk handles bookings.');

  await heading('Which part of that did you do yourself?').waitFor();
  await button('Speak').click();
  await button('Stop').waitFor();
  const began = await page.evaluate(() => window.secondsPlayed());
  await page.waitForFunction((from) => window.secondsPlayed() > from + 2, began);
  await button('Next').click();
  await box('What was different').fill(REPLIES[3]);

  await page.reload();
  assert.equal(await box('What was different').inputValue(), REPLIES[3]);
  await browser.look(page, 'story-building');
  await button(REPLIES[1]).click();
  await reply('What was wrong', 'Ten owners a week did not turn up, and the vets stood idle.');
  await button('The vets stood idle.').waitFor();
  assert.equal(await box('What was different').inputValue(), REPLIES[3]);
  await button('Next').click();
});

step('a save whose response is lost makes one story, which Undo restores', async () => {
  await page.route('**/me/stories', async (route) => {
    await route.fetch();
    await route.fulfill({ status: 500 });
  });
  await reply('What did you learn', LESSON);
  await page.getByRole('alert').waitFor();
  await page.unroute('**/me/stories');
  await button('Save story').click();
  await heading('Introduced appointment reminder calls').waitFor();
  assert.ok((await facts().allTextContents()).includes(SPOKEN));
  const saved = await stories();
  assert.equal(saved.length, 2);

  await link('Stories').first().click();
  await button('Actions for “Owners who forgot”').click();
  await button('Delete story').click();
  await link('Owners who forgot').waitFor({ state: 'detached' });
  await button('Undo').click();
  await link('Owners who forgot').waitFor();
  assert.deepEqual((await stories()).map(({ id }) => id).sort(), saved.map(({ id }) => id).sort());
  await browser.look(page, 'stories');
});

step('a story is chosen for another question, and a second job starts with both', async () => {
  await page.goto(jobUrl);
  const open = rows().filter({ hasText: 'None yet' }).first();
  await open.getByRole('button', { name: /^Actions for/ }).click();
  await button('Choose a story').click();
  const choice = page.getByRole('dialog').getByRole('button', { name: /^Introduced appointment/ });
  await choice.waitFor();
  await browser.look(page, 'story-choice');
  await choice.click();
  // Another question has the same theme.
  await page.getByText(/^You chose it for “/).waitFor();
  await page.getByText(/^3 of \d+ have a story$/).waitFor();

  const second = await call('POST', '/me/job-ads', { text: `${AD}\n- Greet visitors` });
  await page.goto(`${server.url}/jobs/${second.id}`);
  await page.getByText(/^3 of \d+ have a story$/).waitFor();
  await button('Tell it').first().click();
  await page.getByText('Tell it with your cue words').waitFor();
});

step('the room offers to build before the first try, and then has the cue words', async () => {
  const { items } = await call('GET', '/me/questions?kit=common-questions&q=tell+yourself');
  const question = items.find(({ text }) => text === 'Tell me about yourself.');
  const practice = { style: 'coached', question_ids: [question.id] };
  await page.goto(`${server.url}/rooms/${(await call('POST', '/me/practices', practice)).id}`);
  await link('Build it with me').click();

  await reply('What have you been doing most recently?', REPLIES[0]);
  await heading('What have you achieved that you are proud of?').first().waitFor();
  for (const number of [2, 3, 4]) {
    await page.getByText(`Step ${number} of 4`).waitFor();
    await button('Skip').click();
  }
  await page.locator('[data-telling]').getByText('Front desk of a vet clinic').waitFor();
});

step('on a phone, a German ad gets a role, and its stories are built in German', async () => {
  await resize(page, { width: 390, height: 844 });
  await page.goto(`${server.url}/jobs`);
  await box('Job ad').fill(GERMAN_AD);
  await button('Plan my interview').click();
  await heading('Koch (m/w/d)').waitFor();
  await page.getByLabel('Nearest role').selectOption('cook');
  await page.getByText('Role changed.').first().waitFor();

  await call('PATCH', '/me', { language: 'de' });
  await page.reload();
  await page.getByRole('link', { name: /^Why this job/ }).click();
  await reply('Welcher Teil der Arbeit', 'Ich koche gern saisonal und ich plane gern Menüs.');
  await button('Ich plane gern Menüs.').waitFor();
  await browser.look(page, 'story-building-de');
});
