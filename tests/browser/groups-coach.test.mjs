// A coach's term: a group, its table and assignments, and reviews by person and by question.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { request } from './call.mjs';
import { boxOf, positionOf } from './layout.mjs';
import { Server } from './server.mjs';
import { step } from './step.mjs';

const password = 'a quiet river at dawn';
const TYPED = ['Tell me about a project that went wrong.', 'Why this job?', 'What drives you?'];
const AD = 'Warehouse supervisor\n\nRequirements\n- Attention to detail\n- Teamwork';
// The emoji takes two UTF-16 units, and one code point.
const ANSWER = 'We pitched a 🥐 to a bakery. We sorted it out between us. The owner chose our idea.';
const LONG = 'I counted the stock again and traced each delivery myself. '.repeat(40);

let server;
let browser;
let page;
let group;
let assignment;
let second;
let coach;
const members = {};

const call = (...args) => request(server.url, ...args);
const read = (path) => page.evaluate(async (to) => (await fetch(`/api/v1${to}`)).json(), path);
const button = (name, on = page) => on.getByRole('button', { name, exact: true });
const heading = (name) => page.getByRole('heading', { name, exact: true });
const dialog = () => page.getByRole('dialog');
const box = () => page.getByRole('textbox', { name: 'Your comment' });
const says = (text) => page.getByText(text).first().waitFor();
const comments = async (name) => (await read(members[name].handIn)).all_comments;
const row = (name) => page.getByRole('row', { name });
const shows = (name, text) => row(name).getByText(text).first().waitFor();
const cell = (name) => page.getByRole('button', { name: `${name}, First interview:` });

async function press(...keys) {
  for (const key of keys) await page.keyboard.press(key);
}

async function choose(thing, action) {
  await button(`More for this ${thing}`).click();
  await button(action).click();
}

async function chooseFor(name, action) {
  await button(`More for ${name}`).click();
  await button(action).click();
}

// A question whose text is null is left out.
async function handIn(name, texts, { id: assignment_id } = assignment) {
  const post = (path, body = {}) => call('POST', path, body, members[name].token);
  const assignment_questions = texts.flatMap((text, n) => (text ? [n] : []));
  const { id } = await post('/me/practices', { assignment_id, assignment_questions });
  const { questions } = await post(`/interviews/${id}/start`);
  for (const [n, text] of texts.filter(Boolean).entries()) {
    await post(`/interviews/${id}/answers`, { question_id: questions[n].question_id, text });
  }
  await post(`/interviews/${id}/finish`);
  members[name].handIn = `/interviews/${id}/hand-in`;
  await call('PUT', members[name].handIn, {}, members[name].token);
}

before(async () => {
  server = new Server();
  await server.start();
  browser = await Browser.open(server.url);
  page = await browser.person({ timezoneId: 'Asia/Tokyo' });
});

after(async () => {
  await browser?.close();
  await server?.remove();
});

step('setup for coaching leads to the first group and its join link', async () => {
  await page.goto(`${server.url}/setup${new URL(server.setupLink()).hash}`);
  await page.getByRole('radio', { name: 'Coaching' }).check();
  await page.getByLabel('Your name').fill('Ruth Owen');
  await page.getByLabel('Organisation').fill('Wharfedale Careers');
  await page.getByLabel('Email').fill('ruth@example.org');
  await page.getByLabel('Password', { exact: true }).fill(password);
  for (const offer of await page.getByRole('checkbox').all()) await offer.uncheck();
  await button('Create account').click();
  await button('New group').click();
  assert.equal(await page.getByRole('link', { name: 'Positions' }).count(), 0);
  await page.getByLabel('Name').fill('Final year, business');
  await button('Create group').click();
  await button('Share join link').click();
  await says('This link only works on this computer');
  await browser.look(page, 'group-link');
  const link = page.getByRole('textbox', { name: 'Join link' });
  const old = await link.inputValue();
  await button('Turn off link').click();
  await says('stop working');
  await button('Turn off link').click();
  await button('Create a new link').click();
  assert.notEqual(await link.inputValue(), old);
  await button('Close').click();
  [group] = (await read('/groups')).items;
  coach = (await call('POST', '/auth/login', { email: 'ruth@example.org', password })).access_token;
  const token = group.join_url.split('#')[1];
  for (const name of ['Amara', 'Ben', 'Chloe', 'Dev']) {
    const account = { token, display_name: name, email: `${name}@example.org`, password };
    members[name] = { token: (await call('POST', '/groups/join/account', account)).access_token };
  }
});

step('an assignment survives a reload, and is due at the end of the coach’s day', async () => {
  await button('New assignment').click();
  await page.getByLabel('Title').fill('First interview');
  await page.getByLabel('Questions', { exact: true }).fill(TYPED.join('\n'));
  await page.reload();
  await button('New assignment').click();
  await page.getByText('Add a job ad, and find questions for it').click();
  await page.getByLabel('Job ad').fill(AD);
  await button('Find questions').click();
  // Key points for a typed question are offered above, and may arrive first.
  const fromAd = page.locator('details', { has: page.getByLabel('Job ad') });
  await fromAd.getByRole('checkbox').first().check();
  await page.getByLabel('Due date').fill('2099-01-08');
  await browser.look(page, 'group-new-assignment');
  await button('Set assignment').click();
  await says('4 questions · due');
  [assignment] = (await read(`/groups/${group.id}/assignments`)).items;
  assert.deepEqual(assignment.questions.slice(0, 3), TYPED);
  assert.equal(Date.parse(assignment.due_at), Date.parse('2099-01-08T23:59:59+09:00'));
});

step('the roster follows the class, and a reminder says that it is not emailed', async () => {
  await handIn('Amara', [ANSWER, ANSWER, ANSWER, ANSWER]);
  await handIn('Ben', [ANSWER, LONG]);
  await handIn('Chloe', [ANSWER]);
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await button('Remind 3').click();
  await says('No email is sent');
  await button('Remind them').click();
  await says('You can remind again');
  await browser.look(page, 'group-roster');
});

step('four answers get a comment each in at most ten actions', async () => {
  await page.evaluate(() => {
    window.actions = 0;
    const count = ({ key }) => (window.actions += ['Control', 'Shift'].includes(key) ? 0 : 1);
    for (const type of ['pointerdown', 'keydown']) window.addEventListener(type, count, true);
  });
  const texts = ['Add one figure', 'Shorter set-up', 'Good ending', 'Say what you did'];
  await button('Amara').click();
  for (const [n, text] of texts.entries()) {
    await heading(assignment.questions[n]).waitFor();
    await page.keyboard.insertText(text);
    await press(n < 3 ? 'Control+Enter' : 'Control+Shift+Enter');
  }
  await heading('Ben').waitFor();
  assert.equal(await page.evaluate(() => window.actions), 5);
  const { review, comments: sent } = await read(members.Amara.handIn);
  assert.deepEqual(
    sent.map((one) => [one.answer_id, one.text, one.sent_at !== null]),
    review.answers.map((one, n) => [one.answer_id, texts[n], true]),
  );
});

step('words are chosen by keyboard or mouse, and typed text survives a reload', async () => {
  await press('Escape', 'w', 'ArrowDown', 'Enter', 'ArrowDown', 'Enter');
  await page.keyboard.insertText('What did you do that week?');
  await page.reload();
  await button('Save draft').click();
  await says('1 comment saved, not sent yet');
  assert.equal((await comments('Ben'))[0].quote, 'We sorted it out between us.');
  await browser.look(page, 'group-review');
  await button('Edit').click();
  const mark = page.locator('mark').first();
  await mark.dblclick({ position: await positionOf(mark, 'sorted') });
  await box().fill('How?');
  await button('Save draft').click();
  await page.locator('[data-comment]').getByText('How?').waitFor();
  assert.deepEqual((await comments('Ben')).map(({ quote }) => quote), ['sorted']);
  await button('Delete').click();
  await says('1 more answer to read');
  assert.deepEqual(await comments('Ben'), []);
});

step('a coach overrules the model with a reused comment, and closing saves it', async () => {
  await button('Amara').click();
  await heading('Amara').waitFor();
  await press('Escape', 'j', 'j');
  await button('Save for reuse').click();
  await button('Good ending').waitFor();

  await button('Ben').click();
  await button('Next answer').click();
  await button('Overrule').click();
  await page.getByLabel('Your grade').selectOption('Strong');
  await button('Accept and open next').click();
  await says('A grade needs a comment');
  await button('All…').click();
  await button('Good ending', dialog()).click();
  const { y, height } = await boxOf(button('Accept and open next'));
  assert.ok(y + height <= page.viewportSize().height, '400 words leave the controls in view');
  await button('Close review').click();
  await says('1 draft');
  const [{ text, band, sent_at }] = await comments('Ben');
  assert.deepEqual([text, band, sent_at], ['Good ending', 'strong', null]);
});

step('by question, a hand-in that is taken back holds up no other', async () => {
  await page.getByRole('tab', { name: 'By question' }).click();
  await button('Ben').click();
  await box().fill('Name the product');
  await press('Control+Enter');
  await heading('Chloe').waitFor();
  await box().fill('Too late');
  await call('DELETE', members.Chloe.handIn, undefined, members.Chloe.token);
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  assert.equal(await page.getByLabel('Your unsaved comment').inputValue(), 'Too late');
  await button('Send all drafts').click();
  await button('Send all drafts', dialog()).click();
  await says('Your comments were sent.');
  assert.equal((await comments('Ben')).filter((one) => one.sent_at).length, 2);

  await shows('Ben', 'To review');
  await button('Ben').click();
  await says('2 of 4 answered. Accepting gives full credit');
  await button('Accept and open next').click();
  await shows('Ben', 'Accepted');
});

step('a coach lands on the table, which counts what waits', async () => {
  second = await call('POST', `/groups/${group.id}/assignments`, { title: 'Teamwork', questions: TYPED }, coach);
  await handIn('Amara', [null, 'I want to learn buying.']);
  await handIn('Amara', [null, null, null, 'I check each order twice.']);
  await handIn('Dev', [ANSWER, ANSWER], second);

  await page.goto(server.url);
  await shows('Amara', '2 answers changed');
  await shows('Ben', '2 of 4 answered');
  await shows('Chloe', 'taken back');
  await page.getByRole('link', { name: /^Groups 2\sto review/ }).waitFor();
  await browser.look(page, 'group-table');

  await button('Export').click();
  const download = page.waitForEvent('download');
  await page.getByRole('link', { name: 'for Moodle' }).click();
  assert.match(readFileSync(await (await download).path(), 'utf8'), /Teamwork[^]*Amara/);
});

step('an assignment that is partly marked has its own file for Canvas', async () => {
  await button('Export').click();
  const link = page.getByRole('link', { name: 'the marks so far in “First interview”' });
  await link.waitFor();
  await browser.look(page, 'group-export');

  const download = page.waitForEvent('download');
  await link.click();
  const file = readFileSync(await (await download).path(), 'utf8');
  assert.match(file, /^Amara,.*,1\r$/m);
  assert.match(file, /^Ben,.*,1\r$/m);
  assert.doesNotMatch(file, /Chloe/);
});

step('an archived group still shows earlier answers, and takes no comments', async () => {
  await choose('group', 'Archive group');
  await says('2 hand-ins are still waiting');
  await button('Archive group', dialog()).click();
  await page.getByRole('link', { name: 'Groups', exact: true }).nth(1).waitFor();

  await cell('Amara').click();
  await heading(TYPED[1]).waitFor();
  await page.getByRole('group', { name: 'Earlier answer' }).getByText('Shorter set-up').waitFor();
  assert.equal(await box().count(), 0);
  await page.goBack();
  await button('Restore group').click();
});

step('the review crosses assignments, and an unseen change stays in the queue', async () => {
  await button('Review 2').click();
  await says('I want to learn buying.');
  await button('Next change').waitFor();
  await browser.look(page, 'group-changed');
  await box().fill('See me about your support plan');
  await button('Send now').click();
  await says('stays in the queue, with 1 answer');

  await heading('Dev').waitFor();
  await button('Good ending').waitFor();
  assert.equal(await page.getByText('support plan').count(), 0, 'only saved comments are offered');
  await button('Read next answer').click();
  await page.reload();
  await button('Next answer').click();
  await says('No answer in this hand-in.');
  await button('Accept and open next').click();

  await heading('Amara').waitFor();
  await button('Next change').click();
  await says('I check each order twice.');
  await shows('Amara', '2 answers changed');
  assert.equal((await read(members.Dev.handIn)).status.waiting, 0);
});

step('an answer replaced during its review is not marked, and its draft is shown first', async () => {
  await box().fill('Twice is not a method');
  await handIn('Amara', [null, null, null, 'I compare each order with its invoice.']);
  await button('Accept and open next').click();
  await says('has just changed this hand-in');
  await button('Send now').click();
  await dialog().getByText('Twice is not a method').waitFor();
  await page.getByLabel('Send to Amara').uncheck();
  await button('Send review').click();

  await button('Review 1').click();
  await says('I want to learn buying.');
  await press('Escape', 'j', 'j');
  await says('with its invoice');
  assert.ok((await comments('Amara')).every(({ text }) => !text.includes('Twice')));
});

step('a sent comment is withdrawn, and a saved one is removed', async () => {
  await press('k', 'k');
  await button('Withdraw', page.locator('[data-comment]', { hasText: 'support plan' })).click();
  await says('may already have read it');
  await button('Withdraw', dialog()).click();
  await says('Comment withdrawn.');
  assert.ok((await comments('Amara')).every(({ text }) => !text.includes('support')));

  await button('All…').click();
  await button('Remove “Good ending”').click();
  await button('Save it again').waitFor();
  assert.deepEqual((await read('/me/coach-comments')).items, []);
  await button('Close', dialog()).click();
  await button('Accept and open next').click();
  await says('Nothing else is waiting');
});

step('by question, sending all drafts accepts nothing, and a reload keeps what was seen', async () => {
  await handIn('Chloe', [ANSWER, ANSWER, ANSWER], second);
  await page.getByRole('link', { name: 'Teamwork' }).click();
  await page.getByRole('tab', { name: 'By question' }).click();
  await button('Chloe').click();
  await heading(TYPED[0]).waitFor();
  await page.getByLabel('Question', { exact: true }).selectOption({ index: 1 });
  await page.reload();
  await box().fill('Name the employer');
  await handIn('Chloe', [null, 'I like your shops.'], second);
  await page.evaluate(() => document.dispatchEvent(new Event('visibilitychange')));
  await button('Show it').click();
  await button('Send all drafts').click();
  await dialog().getByText('Name the employer').waitFor();
  await button('Send all drafts', dialog()).click();

  await says('1 hand-in is still waiting');
  const { questions } = await read(members.Chloe.handIn);
  assert.deepEqual(questions.map(({ waiting }) => waiting), [true, true, true]);

  await button('Chloe').click();
  await page.getByLabel('Question', { exact: true }).selectOption({ index: 2 });
  await button('Ask to redo').waitFor();
});

step('a redo is asked for by keyboard, and its unchanged answer is pointed out', async () => {
  await page.goto(`${server.url}/groups/${group.id}`);
  await button('Review 1').click();
  await button('Accept and open next').waitFor();
  await box().fill('Say what went wrong');
  await press('Escape', 'd');
  await dialog().waitFor();
  const ticks = await dialog().getByRole('checkbox').all();
  assert.deepEqual(await Promise.all(ticks.map((one) => one.isChecked())), [true, false, false]);
  await browser.look(page, 'group-redo');
  await press('Enter');
  await shows('Chloe', 'Redo');
  await shows('Chloe', '0 of 2');

  await handIn('Chloe', [ANSWER], second);
  await page.reload();
  await shows('Chloe', 'handed in again');
  await button('Review 1').click();
  await says('Handed in again unchanged');
  await browser.look(page, 'group-unchanged');
  await button('Ask to redo').click();
  await dialog().getByLabel('What should change?').fill('Use your own example');
  await button('Ask to redo', dialog()).click();
  await shows('Chloe', 'Redo');
  const reason = (await comments('Chloe')).find(({ text }) => text === 'Use your own example');
  assert.ok(reason.sent_at);
});

step('an outcome is corrected in the review, or in the table once the answers are gone', async () => {
  const work = page.getByRole('button', { name: 'Chloe, Teamwork:' });
  await work.click();
  await button('Accept instead').click();
  await shows('Chloe', '1 of 2');

  await call('DELETE', `/me/assignments/${second.id}/hand-in`, undefined, members.Chloe.token);
  await page.reload();
  await work.click();
  await page.getByRole('radio', { name: 'Ask to redo' }).check();
  await browser.look(page, 'group-outcome');
  await button('Save outcome').click();
  await shows('Chloe', '0 of 2');
});

step('a redo that is handed in only in part says so before it is accepted', async () => {
  await handIn('Chloe', [ANSWER], second);
  await page.reload();
  await shows('Chloe', '2 still to redo');
  await button('Review 1').click();
  await says('2 answers were not redone');
  await button('Close review').click();
  await handIn('Chloe', [ANSWER, ANSWER, ANSWER], second);
});

step('one member gets more time, and an invitation is removed', async () => {
  await call('POST', `/groups/${group.id}/invitations`, { text: 'Hugo <hugo@example.org>' }, coach);
  await page.goto(`${server.url}/groups/${group.id}?tab=members`);
  await chooseFor('Dev', 'Extend or excuse');
  await page.getByLabel('More time').check();
  await page.getByLabel('Their due date').fill('2099-01-08');
  await button('Save').click();
  await says('Choose a day after');
  await page.getByLabel('Their due date').fill('2099-01-15');
  await button('Save').click();
  await shows('Dev', /due .*15/);

  await shows('Hugo', 'has not joined');
  await chooseFor('Hugo', 'Remove from the list');
  await row('Hugo').waitFor({ state: 'detached' });
});

step('a removal is undone at once or later, with the hand-in', async () => {
  await chooseFor('Ben', 'Remove from group');
  await button('Undo').click();
  await says('Ben is a member again.');

  await chooseFor('Ben', 'Remove from group');
  await shows('Ben', /^removed/);
  await cell('Ben').click();
  await says('The answers can no longer be read');
  await button('Cancel', dialog()).click();
  await chooseFor('Ben', 'Restore to group');
  await cell('Ben').getByText('Accepted').waitFor();
});

step('a member leaves from their account page, and the receipt stays', async () => {
  const dev = await browser.person();
  await dev.goto(`${server.url}/groups`);
  await dev.getByLabel('Email').fill('dev@example.org');
  await dev.getByLabel('Password', { exact: true }).fill(password);
  await button('Sign in', dev).click();
  await dev.waitForURL('**/account');
  await dev.goto(`${server.url}/groups/${group.id}`);
  await dev.getByText('Coached by Ruth Owen').waitFor();
  assert.equal(await dev.getByRole('link', { name: 'Groups' }).count(), 0);

  await button('Leave group', dev).click();
  await dev.getByText('Your coaches keep a receipt').waitFor();
  await button('Leave group', dev.getByRole('dialog')).click();
  await dev.getByText('You left Final year').first().waitFor();
  await dev.close();

  await page.reload();
  await says('3 members');
  await shows('Dev', /^left/);
  await shows('Dev', 'Accepted');
});

step('with two groups a coach lands on the list; a long one is searched, and deleted', async () => {
  const { id } = await call('POST', '/groups', { name: 'Evening class' }, coach);
  const people = Array.from({ length: 60 }, (_, n) => `Ana Silva <ana${n}@example.org>`);
  const text = [...people, 'Zoe Adler <zoe@example.org>'].join('\n');
  await call('POST', `/groups/${id}/invitations`, { text }, coach);

  await page.goto(server.url);
  await shows(group.name, '1 to review');
  await page.getByRole('link', { name: 'Evening class' }).click();
  await button('Show more').click();
  await row('Zoe Adler').waitFor();
  await says('ana59@example.org');
  await page.getByLabel('Search members').fill('zoe');
  await row('Ana Silva').first().waitFor({ state: 'detached' });
  await row('Zoe Adler').waitFor();

  await choose('group', 'Delete group');
  await dialog().getByRole('link', { name: 'CSV' }).waitFor();
  await button('Delete group', dialog()).click();
  await says('Group deleted.');
  assert.equal((await read('/groups')).items.length, 1);
});

step('a review says that a member replaced the key points through the API', async () => {
  const { id, join_url } = await call('POST', '/groups', { name: 'Bakers' }, coach);
  await call('POST', '/groups/join', { token: join_url.split('#')[1] }, members.Chloe.token);
  const set = { title: 'Rye', questions: ['Why rye?'] };
  await handIn('Chloe', [ANSWER], await call('POST', `/groups/${id}/assignments`, set, coach));
  const [{ question_id }] = (await read(members.Chloe.handIn)).review.answers;
  const points = members.Chloe.handIn.replace('hand-in', `questions/${question_id}/key-points`);
  await call('PUT', points, { source: 'own', points: ['I spoke.'] }, members.Chloe.token);

  await page.goto(`${server.url}/groups/${id}`);
  await page.getByRole('button', { name: 'Chloe, Rye:' }).click();
  await says('They wrote the key points for this answer themselves.');
  await browser.look(page, 'group-own-points');
  await button('Close review').click();
});

step('an admin adds a coach without hiring rights, and hands the group over', async () => {
  await page.getByRole('link', { name: 'Administration' }).click();
  await button('Add person').click();
  await page.getByLabel('Name', { exact: true }).fill('Sam Berg');
  await page.getByLabel('Email', { exact: true }).fill('sam@example.org');
  await dialog().getByLabel('Role').selectOption({ label: 'Coach' });
  await button('Add person', dialog()).click();
  await page.getByRole('cell', { name: 'Coach', exact: true }).waitFor();
  assert.equal((await read('/people?q=sam')).items[0].role, 'candidate');
  await page.goto(`${server.url}/groups/${group.id}`);
  await choose('group', 'Add a coach or hand over');
  await page.getByLabel('Sam Berg').check();
  await page.getByLabel('Ruth Owen (you)').uncheck();
  await button('Hand over').click();
  await page.getByRole('link', { name: group.name }).click();
  await says('Only its coaches see its members');
});

step('disabling the only coach warns before, and leaves a task until there is another', async () => {
  await page.goto(`${server.url}/people?show=staff`);
  await button('Actions for Sam Berg').click();
  await button('Disable').click();
  await dialog().getByText(`The group ${group.name} has no other coach.`).waitFor();
  await dialog().getByLabel('New coach').waitFor();
  await browser.look(page, 'group-last-coach');
  await button('Disable', dialog()).click();
  await heading('Groups without a coach').waitFor();
  await shows('Sam Berg', 'Disabled');
  await page.getByRole('cell', { name: 'Coach', exact: true }).waitFor();
  await browser.look(page, 'group-without-coach');

  await button(`Choose a coach: ${group.name}`).click();
  await dialog().getByLabel('New coach').selectOption({ label: 'Ruth Owen' });
  await button('Hand over').click();
  await heading('Groups without a coach').waitFor({ state: 'detached' });
  assert.equal((await read(`/groups/${group.id}`)).role, 'coach');
});

step('the role Coach carries over to a list of people', async () => {
  await button('Add person').click();
  await dialog().getByLabel('Role').selectOption({ label: 'Coach' });
  await button('Add multiple').click();
  await dialog().getByRole('textbox').fill('Una Lind, una@example.org');
  await button('Preview').click();
  await button('Add people', dialog()).click();
  await dialog().getByRole('heading', { name: 'Preview' }).waitFor({ state: 'detached' });
  assert.equal((await read('/people?q=una')).items[0].is_coach, true);
  assert.deepEqual(browser.trouble, []);
});
