// An admin sets up a language model, which then coaches an answer, takes a question and rewrites it.
import assert from 'node:assert/strict';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { after, before, test } from 'node:test';
import { Browser } from './browser.mjs';
import { Server } from './server.mjs';

const LOGIN = { email: 'admin@example.org', password: 'a quiet river at dawn' };
const CV_LINE = 'Cut picking errors by 40% in one year';
const ANSWER =
  'Our returns desk lost two parcels in ten. I mapped every step with the night shift, removed ' +
  'the second scan and taught nine colleagues the new order. As a result missing parcels fell ' +
  'from 20% to 4% within six weeks. My manager thanked me.';
const STEP = 'Whom did you ask before you changed the order?';
const REPLY = 'An interviewer wants to hear that you <b>listen</b>.';
const REWRITE =
  'Our returns desk lost two parcels in ten. I carefully mapped every step with the night shift, ' +
  'removed the second scan and taught nine colleagues the new order. Missing parcels fell from ' +
  '20% to 4% within six weeks. I won 3 awards.';

function replyTo(material) {
  const sent = JSON.parse(material);
  if (sent.the_person_asks) return REPLY;
  if (sent.open_points) return JSON.stringify({ text: REWRITE });
  const point = (_, at) => ({ answer_quote: 'I mapped every step', shown: at === 0 });
  return JSON.stringify({
    checklist: sent.checklist.map(point),
    praise: { answer_quote: 'removed the second scan', text: 'You name what you changed.' },
    step: { item: '2', cv_quote: sent.cv[0], text: STEP },
  });
}

const model = createServer(async (request, response) => {
  const { messages } = await json(request);
  response.statusCode = request.headers.authorization === 'Bearer sesame' ? 200 : 401;
  response.end(JSON.stringify({ choices: [{ message: { content: replyTo(messages[1].content) } }] }));
});
const server = new Server();
let browser;

before(async () => {
  await new Promise((ready) => model.listen(0, '127.0.0.1', ready));
  await server.start();
  browser = await Browser.open(server.url);
});

after(async () => {
  await browser?.close();
  await server.remove();
  model.close();
});

async function call(method, path, body, token = '') {
  const headers = { 'Content-Type': 'application/json' };
  if (token) headers.Authorization = `Bearer ${token}`;
  const url = `${server.url}/api/v1${path}`;
  const response = await fetch(url, { method, headers, body: JSON.stringify(body) });
  assert.ok(response.ok, `${path}: ${response.status}`);
  return response.json();
}

async function startPractice(admin) {
  await call('PUT', '/me/context', { cv_text: CV_LINE }, admin);
  const question = {
    id: 'q',
    text: 'Tell me about a process that you improved.',
    competency: 'care',
    looks_for: ['I mapped the steps.', 'I asked the customers.'],
  };
  const competencies = [{ id: 'care', name: 'Care', about: '', anchors: [...'12345'] }];
  const kit = { title: 'Porter', practice: true, competencies, questions: [question] };
  const { id: kit_id } = await call('POST', '/kits', kit, admin);
  const { id } = await call('POST', '/interviews', { kind: 'practice', kit_id }, admin);
  await call('POST', `/interviews/${id}/start`, {}, admin);
  return id;
}

test('a model is set up in the browser, and coaches an answer', async () => {
  const token = server.setupLink().split('#').at(-1);
  const setup = { token, organisation: 'Lighthouse', display_name: 'Admin', ...LOGIN };
  const { access_token: admin } = await call('POST', '/setup', setup);
  const page = await browser.person();
  const button = (name) => page.getByRole('button', { name, exact: true });
  await page.goto(`${server.url}/signin?next=/services`);
  await page.getByLabel(/^E-?mail/).fill(LOGIN.email);
  await page.getByLabel('Password', { exact: true }).fill(LOGIN.password);
  await button('Sign in').click();

  await button('Set up a language model').click();
  await page.getByLabel(/^Address/).fill(`http://127.0.0.1:${model.address().port}/v1`);
  await page.getByLabel('Model', { exact: true }).fill('tiny');
  await page.getByText('Every practice answer, with its question').waitFor();
  await button('Test and save').click();
  await page.getByText('Check the API key.').waitFor();
  await browser.look(page, 'llm-setup');
  await page.getByLabel(/^API key/).fill('sesame');
  await button('Test and save').click();
  await page.getByText('receives practice answers, jobs and CVs').waitFor();
  await page.getByText(/^It coached a sample answer to .* in \d+ seconds?:$/).waitFor();
  await page.getByText('You name what you changed.').waitFor();
  await browser.look(page, 'llm-on');

  await page.goto(`${server.url}/rooms/${await startPractice(admin)}`);
  await page.locator('[data-announced]').getByText('with your CV').waitFor();
  await page.getByRole('textbox', { name: 'Your answer' }).fill(ANSWER);
  await button('Done').click();
  const feedback = page.locator('[data-feedback]');
  await feedback.getByText(STEP).waitFor();
  await feedback.getByText(CV_LINE).waitFor();
  await feedback.getByText('Written with a language model (tiny).').waitFor();
  await browser.look(page, 'llm-feedback');

  await button('Ask about this feedback').click();
  await page.getByLabel('Your question').fill('Why does that matter?');
  await page.keyboard.press('Enter');
  await page.getByRole('log').getByText(REPLY).waitFor();

  await button('Improve my answer').click();
  const improved = page.locator('[data-improved]');
  await improved.getByRole('listitem').first().waitFor();
  assert.deepEqual(await improved.locator('ins').allTextContents(), ['carefully']);
  const listed = await improved.getByRole('listitem').allTextContents();
  assert.deepEqual(listed, ['My manager thanked me.', 'I won 3 awards.']);
  await browser.look(page, 'llm-asked');

  await page.goto(`${server.url}/services`);
  await page.getByText('It coached the last answer.').waitFor();
  await page.getByText('never coached: answers with a warning').waitFor();
  assert.deepEqual(browser.trouble, []);
});
