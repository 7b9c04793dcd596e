// The pipeline of the position that `greenroom demo` creates: its list, side panel, bulk actions and rounds.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { after, before } from 'node:test';
import { Browser, resize } from './browser.mjs';
import { Demo } from './demo.mjs';
import { button, heading, link, PHONE, see } from './hiring.mjs';
import { fontsLoaded } from './layout.mjs';
import { typeTime } from './picker-steps.mjs';
import * as steps from './pipeline-steps.mjs';
import { step } from './step.mjs';

const LAPTOP = { width: 1366, height: 768 };
const demo = new Demo();
let browser;
let page;
let position;

before(async () => {
  position = await demo.start('positions');
  browser = await Browser.open(position);
  page = await browser.person();
  await page.setViewportSize(LAPTOP);
  await page.goto(position);
  await page.getByRole('button', { name: /^Admin/ }).click();
  await heading(page, 'Senior backend engineer').waitFor();
});

after(async () => {
  await browser?.close();
  await demo.stop();
});

const rows = () => page.locator('[data-candidate]');
const row = (name, stage) => steps.candidateRow(page, name, stage);
const found = (n) => page.getByText(new RegExp(`^${n} candidates? in this list`)).waitFor();
const opened = (name) => steps.panel(page).getByRole('heading', { name, exact: true }).waitFor();
const dialog = () => page.getByRole('dialog');

// Calls the API as the signed-in person.
const api = (method, path, body) =>
  page.evaluate(
    async ([method, path, body]) => {
      const csrf = /csrf=([^;]+)/.exec(document.cookie)[1];
      const headers = { 'Content-Type': 'application/json', 'X-CSRF-Token': csrf };
      const response = await fetch(`/api/v1${path}`, { method, headers, body });
      if (!response.ok) throw new Error(await response.text());
      return response.json();
    },
    [method, path, JSON.stringify(body)],
  );

step('active candidates come first, and a laptop and a phone show many at once', async () => {
  const stages = async () =>
    new Set(await rows().evaluateAll((all) => all.map((one) => one.dataset.stage)));
  const inView = (all) =>
    all.filter((one) => one.getBoundingClientRect().bottom <= innerHeight).length;
  await found(14);
  assert.equal((await stages()).has('rejected'), false);
  await fontsLoaded(page);
  assert.ok((await rows().evaluateAll(inView)) >= 12);
  await resize(page, PHONE);
  assert.ok((await rows().evaluateAll(inView)) >= 7);
  await resize(page, LAPTOP);
  await see(browser, page, 'pipeline');
  await steps.openView(page, 'All');
  await found(19);
  assert.equal((await stages()).size, 15);
});

step('the panel follows the keys, and survives a reload and Back', async () => {
  await steps.openCandidate(page, 'Łucja Nowak');
  await link(page, 'Open debrief').waitFor();
  await see(browser, page, 'pipeline-panel', { dark: true });
  const names = await rows().getByRole('link').allInnerTexts();
  const next = names[names.indexOf('Łucja Nowak') + 1];
  await steps.openTab(page, 'Activity');
  await page.keyboard.press('j');
  await opened(next);
  await page.reload();
  await page.getByRole('tab', { name: 'Activity', selected: true }).waitFor();
  await row(next).waitFor();
  await page.keyboard.press('k');
  await opened('Łucja Nowak');
  await page.keyboard.press('Escape');
  await row('Łucja Nowak').locator(':focus').waitFor();
  await page.goBack();
  await opened('Łucja Nowak');
  await page.goBack();
  await steps.panel(page).waitFor({ state: 'detached' });
});

step('a status is undone, and is not saved over a newer one or without a network', async () => {
  await steps.chooseAction(page, 'Mark as hired', 'Chidi Okafor');
  await row('Chidi Okafor', 'hired').waitFor();
  await button(page, 'Undo').click();
  await row('Chidi Okafor', 'offer').waitFor();

  await page.getByLabel('Filter by status').selectOption('new');
  await found(2);
  const [first, second] = await rows().getByRole('link').allInnerTexts();
  await steps.chooseAction(page, 'Shortlist', first);
  await button(page, 'Undo').waitFor();
  await found(1);
  await page.keyboard.press('j');
  await opened(second);
  await button(page, 'Shortlist').waitFor();
  await page.context().setOffline(true);
  await steps.chooseAction(page, 'Shortlist');
  await page.getByRole('dialog', { name: 'The change was not confirmed' }).waitFor();
  await page.context().setOffline(false);
  await button(dialog(), 'Close').click();

  const people = [await row(second).getAttribute('data-candidate')];
  await api('PUT', `${new URL(position).pathname}/pipeline/status`, { people, status: 'rejected' });
  await steps.chooseAction(page, 'Shortlist');
  await dialog().getByText(`nothing was saved. Current status: ${second} (Rejected).`).waitFor();
  await button(dialog(), 'Close').click();
  await steps.panel(page).getByText('Rejected', { exact: true }).waitFor();
  await link(page, 'Show all candidates').click();
});

step('filters, order and pages survive a reload, and the keys cross pages', async () => {
  const candidates = Array.from({ length: 40 }, (_, n) => ({ email: `zed${n + 10}@example.org` }));
  await api('POST', `${new URL(position).pathname}/candidates`, { candidates });
  await page.getByLabel('Search names, CVs and answers').fill('lucja');
  await found(1);
  await steps.openView(page, 'All');
  await found(59);
  await button(page, 'Name').click();
  await button(page, 'Next').click();
  await link(page, 'zed49').waitFor();
  await page.reload();
  await page.getByText('51 to 59 of 59').waitFor();
  await steps.openCandidate(page, 'zed41');
  await page.keyboard.press('k');
  await opened('zed40');
  await steps.closeCandidate(page);
});

step('selected candidates are exported, rejected and reinstated', async () => {
  await page.getByLabel('Select Amélie Roux').check();
  await page.getByLabel('Select Priya Raman').check();
  await button(page, 'Send booking link (1 of 2)').waitFor();
  await see(browser, page, 'pipeline-selected');
  const [download] = await Promise.all([
    page.waitForEvent('download'),
    steps.bulkAction(page, 'Export selected'),
  ]);
  assert.equal(download.suggestedFilename(), 'senior-backend-engineer-candidates.xlsx');
  assert.equal(readFileSync(await download.path()).subarray(0, 2).toString(), 'PK');
  await steps.bulkAction(page, 'Reject');
  await dialog().getByText('1 interview will be cancelled.').waitFor();
  await see(browser, page, 'pipeline-reject');
  await button(dialog(), 'Reject, tell later').click();
  await page.locator('p').getByText('2 candidates were rejected.').waitFor();
  assert.equal(await button(page, 'Undo').count(), 0);
  await row('Amélie Roux', 'rejected').getByText('Before interview').waitFor();
  await steps.chooseAction(page, 'Reinstate', 'Priya Raman');
  await button(dialog(), 'Reinstate Priya Raman').click();
  await row('Priya Raman', 'to_schedule').waitFor();
});

step('a no-show is recorded, and scheduled again together with another candidate', async () => {
  const pipeline = `${new URL(position).pathname}/pipeline`;
  const [{ person_id }] = (await api('GET', `${pipeline}?q=Jonas+Weber`)).items;
  await api('PUT', `${pipeline}/status`, { people: [person_id], status: 'no_show' });
  await page.reload();
  await row('Jonas Weber', 'no_show').waitFor();
  await page.getByLabel('Select Jonas Weber').check();
  await page.getByLabel('Select Priya Raman').check();
  await steps.bulkAction(page, 'Schedule interview');
  // Wednesday of next week, because a weekend is outside the panel's hours.
  const daysAhead = 10 - new Date().getUTCDay();
  const day = new Date(Date.now() + daysAhead * 86_400_000).toISOString().slice(0, 10);
  // They are in different rounds, which the dialog takes one after the other.
  await dialog().getByText('Next: 1 candidate in another round.').waitFor();
  await typeTime(dialog(), day, '09:00');
  await button(dialog(), 'Schedule').click();
  await dialog().getByText(/^The interview with .* is scheduled\.$/).waitFor();
  await typeTime(dialog(), day, '11:00');
  await button(dialog(), 'Schedule').click();
  await button(dialog(), 'Done').click();
  await row('Jonas Weber', 'scheduled').getByText('Technical', { exact: true }).waitFor();
  await row('Priya Raman', 'scheduled').waitFor();
});

step('a round gets its own kit and moves, and a newer version of the kit is adopted', async () => {
  const { competencies, questions } = await api('GET', '/kits/customer-success-manager');
  const kit = { id: 'values', title: 'Values', role: 'Any', competencies, questions };
  await api('POST', '/kits', kit);
  await steps.openSettings(page);
  await button(page, 'Add a round').click();
  await page.getByLabel('Kit', { exact: true }).last().selectOption('Values');
  await button(page, 'Actions for Round 3').click();
  await button(page, 'Move up').click();
  await see(browser, page, 'pipeline-rounds');
  await button(page, 'Save changes').click();
  await page.locator('p').getByText('Position saved.').waitFor();

  await api('PUT', '/kits/values', { ...kit, description: 'Revised' });
  await page.reload();
  const adopt = button(page, 'Use version 2 for new interviews');
  await adopt.click();
  await adopt.waitFor({ state: 'detached' });
  const { round_kits } = await api('GET', new URL(position).pathname);
  assert.equal(Object.values(round_kits).find(({ id }) => id === 'values').version, 2);
  await steps.backToCandidates(page);
  await steps.openView(page, 'Technical');
  await row('Kwame Mensah', 'to_schedule').getByText('Technical', { exact: true }).waitFor();
  await steps.chooseAction(page, 'Move to round', 'Kwame Mensah');
  await dialog().getByLabel('Round', { exact: true }).selectOption('Round 3');
  await button(dialog(), 'Move').click();
  await steps.openTab(page, 'Activity');
  await steps.panel(page).getByText(/^Moved to Round 3/).waitFor();
  await steps.closeCandidate(page);
  await steps.openView(page, 'Round 3');
  await row('Kwame Mensah', 'to_schedule').getByText('Round 3').waitFor();
  await steps.openView(page, 'Technical');
  await row('Chidi Okafor', 'offer').getByText('Technical', { exact: true }).waitFor();
});

step('the agenda keeps its week in the address', async () => {
  const { items } = await api('GET', `${new URL(position).pathname}/pipeline?stage=scheduled`);
  const first = items[0].interviews.find(({ state }) => state === 'scheduled');
  const entry = page.locator(`[data-interview="${first.interview_id}"]`);
  await page.goto(new URL(`/agenda?week=${first.starts_at.slice(0, 10)}`, position).href);
  await entry.getByText(first.starts_at.slice(11, 16)).waitFor();
  await see(browser, page, 'agenda');
  await button(page, 'Next week').click();
  await entry.waitFor({ state: 'detached' });
  await page.goBack();
  await entry.waitFor();
  await page.goto(position);
});

step('a closed position shows its untold candidates, and is reopened', async () => {
  await steps.positionAction(page, 'Close position');
  await dialog().getByText(/^Email is not set up/).waitFor();
  await see(browser, page, 'pipeline-close');
  await dialog().getByRole('radio', { name: 'Later' }).check();
  await button(dialog(), 'Close position').click();
  await button(page, 'Tell candidates').click();
  await dialog().getByText('Has an offer').first().waitFor();
  await button(dialog(), 'Mark as told').click();
  await row('Chidi Okafor', 'offer').waitFor();
  await found(2);
  await link(page.getByRole('main'), 'Positions').click();
  await link(page, 'Closed').click();
  await link(page, 'Senior backend engineer').click();
  await steps.positionAction(page, 'Reopen position');
  await button(page, 'Add candidates').waitFor();
});

step('a copy has the rounds and no candidates', async () => {
  const original = await api('GET', new URL(position).pathname);
  await steps.positionAction(page, 'Copy position');
  await dialog().getByLabel('Title').fill('Staff backend engineer');
  await button(dialog(), 'Copy position').click();
  await heading(page, 'Staff backend engineer').waitFor();
  await page.getByText('No candidates yet').waitFor();

  const copy = await api('GET', new URL(page.url()).pathname);
  assert.deepEqual(copy.rounds, original.rounds);
});

step('the demo offers its roles only to a browser that has opened a printed link', async () => {
  const visitor = await browser.person();
  const { origin, hash } = new URL(position);
  const admin = visitor.getByRole('button', { name: /^Admin/ });
  await visitor.goto(origin);
  await visitor.getByLabel('Password', { exact: true }).waitFor();
  for (const address of [`${origin}/signin${hash}`, origin]) {
    await visitor.goto(address);
    await admin.waitFor();
    assert.equal(new URL(visitor.url()).hash, '');
  }
});
