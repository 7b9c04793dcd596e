// All text of the admin and practice pages is in the catalogue, and fits when it is longer.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { enter, tour } from './pseudo-language-tour.mjs';

test('an admin’s pages', async () => {
  const within = /^\/(people|operation|backups|services|privacy|audit|calibrations)/;
  const kinds = await tour(await enter('Admin'), ['/people', '/account', '/data'], within);
  assert.ok(kinds.includes('/operation'));
});

test('a job seeker’s pages', async () => {
  const visit = await enter('Job seeker');
  const starts = ['/practise', '/facts', '/jobs', '/build', visit.report.pathname];
  const kinds = await tour(visit, starts, /^\/(questions|progress|jobs|answer-sheet|stories|take-along)/);
  for (const kind of ['/progress', '/jobs/', '/stories/']) assert.ok(kinds.includes(kind), kind);
});

test('a coach’s pages', async () => {
  const kinds = await tour(await enter('Coach'), ['/groups'], /^\/(groups|assignments)/);
  assert.ok(kinds.includes('/assignments/'));
});

test('both kinds of fault are noticed', async () => {
  const { page, inspect, faults } = await enter('Coach');
  await page.locator('h1').evaluate((heading) => {
    heading.after('Left in English');
    heading.textContent = 'Titleøø';
    heading.style.cssText = 'width: 20px; flex: none; white-space: nowrap';
  });
  await inspect('');
  assert.deepEqual([...faults.keys()], [
    'not in the catalogue: Left in English', 'cut off at 360 px: Titleøø', 'cut off at 1280 px: Titleøø',
  ]);
});
