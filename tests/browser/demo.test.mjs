// A newcomer in `greenroom demo`, with no model: stored feedback, CV consistency and a kit's copy.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { after, before } from 'node:test';
import { Browser } from './browser.mjs';
import { button, see, story } from './hiring.mjs';

const pages = {};
const step = story(pages);
let demo;
let browser;
let report;

before(async () => {
  const variables = Object.entries(process.env).filter(([name]) => !name.startsWith('GREENROOM_'));
  const options = { env: Object.fromEntries(variables), stdio: ['ignore', 'pipe', 'inherit'] };
  demo = spawn(process.env.GREENROOM_BIN, ['demo'], options);
  for await (const line of createInterface({ input: demo.stdout })) {
    report = /http\S+\/reports\/\S+/.exec(line)?.[0];
    if (report) break;
  }
  assert.ok(report, 'the demo printed no report');
  browser = await Browser.open(report);
});

after(async () => {
  await browser?.close();
  if (demo?.kill('SIGINT')) await once(demo, 'exit');
});

async function enter(role, path) {
  const page = (pages[role] = await browser.person());
  await page.goto(new URL(path + new URL(report).hash, report).href);
  await page.getByRole('button', { name: new RegExp(`^${role}`) }).click();
  return page;
}

step('an essential point survives a copy and a rewording, and can be removed', async () => {
  const page = await enter('Recruiter', '/kits/nurse-or-carer');
  const point = 'A suspected stroke needs an ambulance.';
  const open = async (title) => {
    await page.getByRole('button', { name: /^(\d+\. )?What are the main signs of a stroke/ }).click();
    await page.getByText(title, { exact: true }).click();
  };
  const publish = async (version) => {
    await button(page, 'Publish').click();
    await button(page, `Publish version ${version}`).click();
    await page.getByText(`Version ${version} is published.`).first().waitFor();
  };
  await button(page, 'Duplicate to edit').click();
  await button(page, 'Publish').waitFor();
  await open('Essential points (1)');
  const points = page.getByLabel('Key points of a good answer');
  await points.fill((await points.inputValue()).replace(/A suspected.*/, point));
  await publish(1);
  await open('Essential points (1)');
  await see(browser, page, 'kit-essential');
  await page.getByRole('checkbox', { name: point, checked: true }).click();
  await publish(2);
  await open('Essential points');
  assert.equal(await page.getByRole('checkbox', { name: point }).isChecked(), false);
});

step('the CV consistency page says how much the check misses', async () => {
  const page = await enter('Job seeker', '/facts');
  await page.getByRole('heading', { name: '1 open contradiction' }).waitFor();
  await page.getByText(/misses most contradictions/).waitFor();
  await see(browser, page, 'demo-consistency');
});

step('the sample practice has feedback, an unsure point and a spoken answer', async () => {
  const page = pages['Job seeker'];
  await page.goto(report);
  await page.getByText('Strong', { exact: true }).first().waitFor();
  assert.equal(await page.getByText('Not checked').count(), 0);
  await see(browser, page, 'demo-report');
  await page.getByText(/^(\d+\. )?Tell me about a production outage/).first().click();
  await page.getByText(/1 minute 24 seconds/).waitFor();
  await page.getByRole('button', { name: /^Yes/ }).first().waitFor();
  await see(browser, page, 'demo-answer');
});

step('the class has hand-ins with feedback, and a member with comments', async () => {
  const coach = await enter('Coach', '/groups');
  await coach.getByRole('link', { name: 'Final year, business' }).click();
  await coach.getByRole('link', { name: 'First interview' }).click();
  await button(coach, 'Amara Diallo').click();
  await coach.getByText(/They saw: .*4 of 4 key points/).waitFor();
  await see(browser, coach, 'demo-review');
  const member = await enter('Student', '/');
  await member.getByRole('link', { name: 'Read comments' }).click();
  await member.getByText('Add one figure. How much was it?').waitFor();
  await see(browser, member, 'demo-comments');
});
