// A member of a group, on a phone: assignments, handing in, comments, and the wait in a full class.
import assert from 'node:assert/strict';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const PHONE = { width: 390, height: 844 };
const LOGIN = { email: 'ben@example.org', password: 'a quiet river at dawn' };
const QUESTIONS = ['Tell me about a time when a project went wrong.', 'Why do you want this job?'];
const WORDS = 'We sorted it out between us';
const ANSWER =
  'In second year we had to pitch a product to a local bakery, and two weeks before, our costs ' +
  `were still missing. ${WORDS} and got it done. The owner chose our idea, and I learned to ` +
  'agree on who does what in the first meeting.';
const ON_WORDS = 'This is the part that they want to hear. What did you do that week?';
const ON_WHOLE = 'A good start, Ben. Say “I” more often.';
const SECOND = 'I want to learn buying from a team that works directly with its growers.';
const BETTER = 'I rang three suppliers myself that week, and had our costs ready in four days.';
const AD = `Graduate buyer, Leeds

Responsibilities
- Negotiate prices with suppliers
- Manage stock levels across twelve shops

Requirements
- Experience with Excel
- Strong communication skills

Apply by May.`;

const server = new Server();
let browser, page, coach, member, group, first, practice, retry;

const button = (name, within = page) => within.getByRole('button', { name, exact: true });
const link = (name) => page.getByRole('link', { name, exact: true });
const question = (n) => page.getByRole('listitem').filter({ hasText: QUESTIONS[n] });
const dialog = () => page.getByRole('dialog');
const see = (text, within = page) => within.getByText(text).first().waitFor();
const visit = (path) => page.goto(server.url + path);
const visitWork = () => visit(`/assignments/${first.id}/work`);
const join = () => call(member, '/groups/join', { token: group.join_url.split('#').at(-1) });
const inDays = (days) => new Date(Date.now() + days * 86_400_000).toISOString();
const assign = (fields) =>
  call(coach, `/groups/${group.id}/assignments`, { questions: QUESTIONS, ...fields });

async function call(token, path, body = {}, method = 'POST') {
  const headers = { 'Content-Type': 'application/json' };
  if (token) headers.Authorization = `Bearer ${token}`;
  const init = { method, headers, body: body && JSON.stringify(body) };
  const response = await fetch(`${server.url}/api/v1${path}`, init);
  const text = await response.text();
  assert.ok(response.ok, `${method} ${path}: ${text}`);
  return text && JSON.parse(text);
}

async function look(name) {
  await browser.look(page, `member-${name}`);
  await page.setViewportSize(PHONE);
}

async function onlyPrimary(name) {
  const primary = page.locator('main .primary:visible');
  await primary.filter({ hasText: name }).waitFor();
  assert.equal(await primary.count(), 1);
}

// Answers the open question, and returns the practice's id.
async function answer(text = ANSWER) {
  await page.getByRole('textbox', { name: 'Your answer' }).fill(text);
  await button('Done').click();
  await page.locator('[data-verdict]').waitFor();
  return page.url().split('/').at(-1);
}

async function choose(action) {
  await button('More actions').click();
  await button(action).click();
}

async function confirmHandIn(answers) {
  await button(`Hand in ${answers}`, dialog()).click();
  await dialog().waitFor({ state: 'detached' });
}

async function coachReads() {
  const { questions } = await call(coach, `/interviews/${practice}/hand-in`, null, 'GET');
  return questions.map(({ latest }) => latest?.answer.text);
}

before(async () => {
  await server.start();
  const token = server.setupLink().split('#').at(-1);
  const ruth = { ...LOGIN, email: 'ruth@example.org', display_name: 'Ruth Owen' };
  const organisation = { organisation: 'Wharfedale', purpose: 'hiring' };
  coach = (await call(null, '/setup', { ...ruth, ...organisation, token })).access_token;
  group = await call(coach, '/groups', { name: 'Final year, business' });
  await call(coach, '/people', { ...LOGIN, display_name: 'Ben Okafor', role: 'candidate' });
  member = (await call(null, '/auth/login', LOGIN)).access_token;
  await join();
  browser = await Browser.open(server.url);
  page = await browser.person({ viewport: PHONE });
  await page.request.post(`${server.url}/api/v1/auth/login`, { data: LOGIN });
});

after(async () => {
  await browser?.close();
  await server.remove();
});

step('assignments head the Practise page, also on a server for hiring', async () => {
  await visit('/');
  await see('You have joined “Final year, business”');
  const note = 'Use a real example. <b>Read</b> https://example.org/star.';
  first = await assign({ title: 'First interview', note, shared_ad: AD, due_at: inDays(-1) });
  await call(coach, `/assignments/${first.id}/reminder`);
  for (let week = 2; week <= 20; week += 1) {
    await assign({ title: `Week ${week}`, style: 'mock', due_at: inDays(7 * week) });
  }
  await page.reload();
  for (const text of [note, 'You can still hand it in', 'sent a reminder', '17 more to do']) {
    await see(text);
  }
  await onlyPrimary('Start');
  await look('assignments');

  // With a saved job they stay on top, and keep the main action.
  const job = await call(member, '/me/job-ads', { text: AD });
  await page.reload();
  await see(/^Today: build \d stor/);
  await see('17 more to do');
  await onlyPrimary('Start');
  await call(member, `/me/job-ads/${job.id}`, null, 'DELETE');
  await page.reload();
});

step('an assignment’s page has its note, its job ad and the member’s own due date', async () => {
  const { id } = await call(member, '/me', null, 'GET');
  const extension = `/assignments/${first.id}/extensions/${id}`;
  await call(coach, extension, { due_at: inDays(2) }, 'PUT');

  await link('First interview').click();
  await see('Extended for you until');
  const address = 'https://example.org/star';
  assert.equal(await link(address).getAttribute('href'), address);
  await onlyPrimary('Start');
  await look('brief');
  await button('Read the whole ad').click();
  await see('Apply by May.');

  await call(coach, extension, null, 'DELETE');
  await visit('/practise');
});

step('a long wait for the check is shown, and does not hold the member up', async () => {
  await page.route('**/review', async (route) => {
    const json = await (await route.fetch()).json();
    const wait = { ahead: 23, verdicts_s: 38, feedback_s: 170 };
    json.answers = json.answers.map((one) => ({ ...one, pending: true, wait }));
    await route.fulfill({ json: { ...json, pending: json.answers.length } });
  });
  await button('Start').first().click();
  await see('Graduate buyer', page.locator('[data-practice="question"]'));
  practice = await answer();
  await see('Other answers are being checked too. Feedback in about 3 minutes.');
  await see('You can continue now');
  await look('wait');
  await button('Continue').click();
  await page.locator('[data-practice="question"]').waitFor();
  await call(member, `/interviews/${practice}/finish`);
  await see('Feedback in about 3 minutes. You can leave this page.');
  await look('report');
  await page.unrouteAll({ behavior: 'wait' });
});

step('handing in follows a preview, and can be taken back', async () => {
  await onlyPrimary('Hand in');
  await button('Hand in').click();
  for (const text of ['keeps a receipt', 'marked as late', '1 question has no answer', QUESTIONS[1]]) {
    await see(text, dialog());
  }
  assert.equal(await dialog().getByText('stay private').count(), 0);
  await look('hand-in');
  await dialog().getByText('Ruth Owen will see').click();
  await see('stay private', dialog());
  await see('It stays even if you take your answers back', dialog());
  await dialog().getByText('Whole answer and feedback').click();
  await see(WORDS, dialog().locator('details'));
  await confirmHandIn('1 answer');

  await link('Open assignment').click();
  await onlyPrimary('Answer the remaining question');
  await choose('Take back');
  await see('the date of your first hand-in stays', dialog());
  await button('Take back', dialog()).click();
  await see('You took your answers back');
  await visit(`/reports/${practice}`);
  await see('Ruth Owen cannot see this practice');

  await visit('/practise');
  await button('Hand in').click();
  await confirmHandIn('1 answer');
  await see('1 of 2 handed in');
});

step('the remaining question is answered alone, and completes the hand-in', async () => {
  await link('Continue').first().click();
  await button('Answer the remaining question').click();
  await answer(SECOND);

  await visitWork();
  await onlyPrimary('Hand in');
  await button('Hand in').click();
  await see('finishes the practice that you have open', dialog());
  await dialog().getByText('Whole answer and feedback').last().click();
  await see(SECOND, dialog().locator('details'));
  await confirmHandIn('1 answer');
  assert.deepEqual(await coachReads(), [ANSWER, SECOND]);

  await visit('/practise');
  await see('1 handed in');
});

step('comments stand beside their words, and a coach’s grade replaces the advice', async () => {
  const handIn = `/interviews/${practice}/hand-in`;
  const [{ answer_id }] = (await call(coach, handIn, null, 'GET')).review.answers;
  const from = ANSWER.indexOf(WORDS);
  for (const comment of [
    { text: ON_WORDS, answer_id, from, to: from + WORDS.length },
    { text: 'Clear, but your own part is missing.', answer_id, band: 'developing' },
    { text: ON_WHOLE },
  ]) {
    await call(coach, `${handIn}/comments`, comment);
  }
  await call(coach, `${handIn}/send`);
  await page.reload();
  const read = page.waitForResponse('**/hand-in/read');
  await page.getByRole('link', { name: 'Read the review' }).click();
  assert.ok((await read).ok());
  await see(ON_WHOLE);
  const passage = page.locator('[data-passage]', { hasText: ON_WORDS });
  assert.equal(await passage.locator('mark').innerText(), WORDS);
  assert.deepEqual(await page.locator('[data-band]:visible').allInnerTexts(), ['Developing']);
  await onlyPrimary('Improve this answer');
  await page.setViewportSize({ width: 1366, height: 768 });
  await look('comments');

  await link('Open report').first().click();
  await page.getByText('Key points and example').click();
  await page.locator('[data-verdict]').getByText('Graded by a coach').waitFor();
  assert.equal(await page.locator('[data-next]').count(), 0);
});

step('one answer is improved beside its comments, and the other is kept', async () => {
  await button('Improve this answer').click();
  await see(ON_WORDS, page.locator('[data-practice="question"]'));
  await button('Start empty').waitFor();
  assert.ok((await page.getByRole('textbox', { name: 'Your answer' }).inputValue()).includes(WORDS));
  await look('earlier');
  retry = await answer(BETTER);
  await call(member, `/interviews/${retry}/finish`);

  await link('Improve an answer first').click();
  for (const text of ['Newer, not handed in', BETTER, WORDS]) await see(text, question(0));
  await button('Improve this answer', question(1)).click();
  await call(member, `/interviews/${await answer('It is near my flat, and the pay is good.')}/finish`);

  await button('Hand in').click();
  await button('Hand in 2 answers').waitFor();
  await dialog().getByLabel('Answer to hand in').last().selectOption('Keep the handed-in answer');
  await see(SECOND, dialog());
  await look('choice');
  await confirmHandIn('1 answer');
  assert.deepEqual(await coachReads(), [BETTER, SECOND]);

  await visitWork();
  await question(0).getByText('2 comments on what you said before').click();
  await see(ON_WORDS);
});

step('deleting says what happens, and the earlier answer counts again', async () => {
  await visit(`/reports/${practice}`);
  await see('Your hand-in now uses answers from other practices');
  await choose('Delete practice');
  await see('comments on it will be deleted', dialog());

  await visit(`/reports/${retry}`);
  await choose('Delete practice');
  await see('that one counts again', dialog());
  await see('The group keeps the receipt', dialog());
  await button('Delete practice', dialog()).click();
  await see('Practice deleted.');
  assert.deepEqual(await coachReads(), [ANSWER, SECOND]);
});

step('a mock interview shows the comments in its lobby', async () => {
  await visit('/practise');
  await button('Start').first().click();
  await see(ON_WORDS, page.locator('[data-practice="lobby"]'));
  assert.equal(await page.getByText(ON_WHOLE).count(), 1);
});

step('finished work asks to be handed in, and a redo is a task with one button', async () => {
  const { id } = await assign({ title: 'Strengths', due_at: inDays(1) });
  const task = page.getByRole('listitem').filter({ hasText: 'Strengths' });
  const finish = (interview) => call(member, `/interviews/${interview}/finish`);
  async function decide(fields) {
    const { status, rounds } = (await call(member, `/me/assignments/${id}`, null, 'GET')).assignment;
    const shown = await call(coach, `/interviews/${rounds[0].interview_id}/hand-in`, null, 'GET');
    const answer_ids = shown.questions.map(({ latest }) => latest.answer.answer_id);
    const saw = { answer_ids, answered: status.answered, decided_at: status.decided_at };
    await call(coach, `/assignments/${id}/outcomes/${shown.person_id}`, { ...fields, saw }, 'PUT');
  }

  const started = await call(member, '/me/practices', { assignment_id: id });
  for (const { question_id } of (await call(member, `/interviews/${started.id}/start`)).questions) {
    await call(member, `/interviews/${started.id}/answers`, { question_id, text: 'asdf' });
  }
  await finish(started.id);
  await visit('/practise');
  await see('Not handed in', task);
  await see('you still have to hand it in', task);
  await look('finished');
  await button('Hand in', task).click();
  await confirmHandIn('2 answers');

  await call(coach, `/interviews/${started.id}/hand-in/comments`, { text: 'Give a real reason.' });
  await decide({ outcome: 'redo', questions: [1] });
  await page.reload();
  await onlyPrimary('Redo 1 answer');
  await look('redo');
  await link('Read the review').click();
  await see('Give a real reason.');
  await onlyPrimary('Redo 1 answer');
  await look('redo-work');

  await visit('/practise');
  await button('Redo 1 answer').click();
  await see(QUESTIONS[1], page.locator('[data-practice="question"]'));
  await finish(await answer(SECOND));
  await visit(`/assignments/${id}/work`);
  await onlyPrimary('Hand in');
  await button('Hand in').click();
  await confirmHandIn('1 answer');
  await see('Ruth Owen can read it now');

  await decide({ outcome: 'accepted' });
  const read = page.waitForResponse('**/hand-in/read');
  await page.reload();
  await see('Accepted');
  await read;
});

step('the receipt stays when every answer is deleted', async () => {
  const { id } = await assign({ title: 'Motivation', questions: [QUESTIONS[1]] });
  await visit(`/assignments/${id}/work`);
  await button('Start').click();
  const only = await answer(SECOND);
  await call(member, `/interviews/${only}/hand-in`, {}, 'PUT');

  await visit(`/reports/${only}`);
  await choose('Delete practice');
  await button('Delete practice', dialog()).click();
  await see('Practice deleted.');
  await visit(`/assignments/${id}/work`);
  await see('they still count as handed in');
  await see('First handed in');
});

step('the comments and the list of readers stay after leaving the group', async () => {
  const { id } = await call(member, '/me', null, 'GET');
  await call(member, `/groups/${group.id}/members/${id}`, null, 'DELETE');
  await visit(`/reports/${practice}`);
  await see(ON_WHOLE);
  await see(ON_WORDS);
  await see(', first on ', page.getByRole('region', { name: 'Opened by' }));

  await join();
  await visitWork();
  await see('You took your answers back');
  await onlyPrimary('Hand in');
});

step('an archived group takes no hand-in, and a deleted one leaves its comments', async () => {
  await button('Hand in').click();
  await button('Hand in 2 answers').waitFor();
  await call(coach, `/groups/${group.id}`, { archived: true }, 'PATCH');
  await button('Hand in 2 answers').click();
  await see('This group is archived', dialog());
  await page.reload();
  await see(ON_WORDS);
  assert.equal(await page.getByRole('button', { name: /Hand in|Improve/ }).count(), 0);

  await call(coach, `/groups/${group.id}`, null, 'DELETE');
  await page.reload();
  await see('This assignment is not available');
  await visit(`/reports/${practice}`);
  for (const text of ['you keep their comments', ON_WHOLE, ON_WORDS]) await see(text);
  assert.deepEqual(browser.trouble, []);
});
