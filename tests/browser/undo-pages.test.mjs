// Each Undo in undo/cases.mjs restores the page that is open, and its record for every role.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { Browser } from './browser.mjs';
import { button, PASSWORD } from './hiring.mjs';
import { CASES } from './undo/cases.mjs';
import { assertRestored, settled, World } from './undo/world.mjs';

const world = new World();
let browser;
let page;

before(async () => {
  await world.start();
  browser = await Browser.open(world.server.url);
  page = await browser.person();
  const data = { email: 'admin@example.org', password: PASSWORD };
  await page.goto(`${world.server.url}/signin`);
  await page.getByLabel('Email').fill(data.email);
  await page.getByLabel('Password', { exact: true }).fill(data.password);
  await button(page, 'Sign in').click();
  await page.getByRole('heading', { name: 'Today', level: 1 }).waitFor();
});

after(async () => {
  await browser?.close();
  await world.server.remove();
});

// Runs in the page: its lines of text and what its fields hold, without what says that it is saved.
function shown() {
  const main = document.querySelector('main');
  const passing = [...main.querySelectorAll('[role="status"], [data-save], [data-saving], [aria-label="Notification"]')];
  const ignored = new Set(passing.flatMap((element) => element.innerText.split('\n')));
  const lines = main.innerText.split('\n').filter((line) => line.trim() && !ignored.has(line));
  return { text: lines.join(' | '), fields: [...main.querySelectorAll('input, textarea, select')].map(({ value }) => value) };
}

const fromToast = () => button(page.getByRole('region', { name: 'Notification' }), 'Undo').click();

for (const { name, arrange, page: steps, may } of CASES.filter((one) => one.page.act)) {
  test(name, async () => {
    const record = await arrange(world);
    await page.goto(world.server.url + record.path, { waitUntil: 'networkidle' });
    await steps.open?.(page, record);
    let last = '';
    await settled(async () => JSON.stringify(await page.evaluate(shown)), (now) => last === (last = now));

    await assertRestored({
      look: async () => ({ page: await page.evaluate(shown), ...(await world.snapshot(record)) }),
      act: () => steps.act(page, record),
      undo: () => (steps.undo ?? fromToast)(page),
      may,
    });
    assert.deepEqual(browser.trouble, []);
  });
}
