// Visits each kind of page of the demo in a pseudo-language, with its menus, tabs and dialogs, to
// find text outside the catalogue and layouts that longer words break.
import assert from 'node:assert/strict';
import { after, before, test } from 'node:test';
import { apiOf } from './api.mjs';
import { Browser, screenshot } from './browser.mjs';
import { Demo } from './demo.mjs';
import { allText, cutOffText } from './page-text.mjs';
import { settled, usePseudoLanguage } from './pseudo-language.mjs';

const SIZES = [{ width: 360, height: 740 }, { width: 1280, height: 800 }];
// Where each person starts. Links lead to the other pages.
const STARTS = {
  Recruiter: ['/', '/careers', '/email-templates', '/careers-page'],
  Admin: ['/people', '/account', '/data'],
  Interviewer: ['/'],
  'Job seeker': ['/practise', '/questions', '/progress', '/facts', '/jobs'],
  Coach: ['/groups'],
};
const demo = new Demo();
const visited = new Set(Object.values(STARTS).flat());
const tried = [];
let browser, report, pictures = 0;

before(async () => {
  report = new URL(await demo.start());
  browser = await Browser.open(report.href);
});

after(async () => {
  await browser?.close();
  await demo.stop();
});

async function enter(role) {
  const page = await browser.person({ viewport: SIZES.at(-1) });
  await page.goto(`${report.origin}/${report.hash}`);
  await page.getByRole('button', { name: new RegExp(`^${role}`) }).click();
  await page.getByRole('button', { name: /^Account menu/ }).waitFor();
  const untranslated = await usePseudoLanguage(page);
  await page.reload();
  const faults = new Map();
  async function inspect(place) {
    await settled(page);
    const note = (fault) => faults.set(fault, faults.get(fault) ?? place);
    for (const text of await untranslated(await page.evaluate(allText))) note(`not in the catalogue: ${text}`);
    for (const size of SIZES) {
      await page.setViewportSize(size);
      await page.evaluate(() => new Promise(requestAnimationFrame));
      const known = faults.size;
      // A name or question at the end of a line may be shortened on purpose.
      const cut = (await page.evaluate(cutOffText)).filter((text) => /ø\P{L}*$/u.test(text));
      for (const text of cut) note(`cut off at ${size.width} px: ${text}`);
      if (faults.size > known) await screenshot(page, `pseudo-${(pictures += 1)}`, false);
    }
  }
  return { page, inspect, faults };
}

// Runs in the page. Clicks the first control whose label is new, and returns that label.
function tryNext(known) {
  const labelOf = (control) => (control.ariaLabel ?? control.textContent).match(/\p{L}+ø/gu)?.slice(0, 4).join(' ');
  const root = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.querySelector('main');
  const controls = [...root.querySelectorAll('button:enabled, summary')];
  const next = controls.find((one) => labelOf(one) && !known.includes(labelOf(one)));
  const label = next && labelOf(next);
  next?.click();
  return label;
}

async function open(page, path) {
  for (const to of ['/nowhere', path]) {
    await page.evaluate((url) => {
      history.pushState(null, '', url);
      dispatchEvent(new PopStateEvent('popstate'));
    }, to);
  }
  await settled(page);
}

// Tries each new control of a page, and returns the paths that it links to.
async function explore({ page, inspect }, path) {
  const links = new Set();
  await open(page, path);
  for (let label = 'start', isFresh = true; label; isFresh = false) {
    await inspect(`${path}, ${label}`);
    const found = await page.locator('a[href^="/"]').evaluateAll((all) => all.map((a) => a.getAttribute('href')));
    for (const link of found) links.add(link);
    label = await page.evaluate(tryNext, tried);
    if (!label && !isFresh) {
      await open(page, path);
      label = await page.evaluate(tryNext, tried);
    }
    tried.push(label);
  }
  return [...links].filter((link) => !/^\/(api|help)/.test(link));
}

// The demo has no public pages. Returns the path of a booking link.
async function publishAndInvite(page) {
  const api = apiOf(page, report.origin);
  const weekly = [1, 2, 3, 4, 5].map((day) => ({ day, from: '09:00', to: '12:00' }));
  await api('PUT', '/me/availability', { time_zone: 'UTC', weekly });
  const interviewers = [(await api('GET', '/me')).id];
  const rounds = [{ id: 'first', title: 'Trial', minutes: 30, interviewers }];
  const path = `/positions/${(await api('POST', '/positions', { title: 'Cook', rounds })).id}`;
  await api('PUT', `${path}/application-page`, { enabled: true, description: 'Soups.' });
  await api('POST', `${path}/candidates`, { csv: 'Noor Haddad, noor@example.org' });
  const candidate = (await api('GET', path)).people[0].person_id;
  const [from, until] = [2, 9].map((days) => new Date(Date.now() + days * 86_400_000).toISOString().slice(0, 10));
  const links = await api('POST', `${path}/booking-links`, { round: 'first', candidate, from, until });
  return /\/book#[^"]+/.exec(JSON.stringify(links))[0];
}

// `/positions/ID?candidate=ID` and its siblings are one kind of page.
const kindOf = (path) => path.replace(/^(\/[^/?]+)\/[^/?]+/, '$1/').replaceAll(/=[^&]*|#.*/g, '');

for (const [role, starts] of Object.entries(STARTS)) {
  test(`${role}: all text is in the catalogue, and fits`, async () => {
    const visit = await enter(role);
    const paths = [...starts, ...(role === 'Job seeker' ? [report.pathname] : [])];
    if (role === 'Recruiter') paths.push(await publishAndInvite(visit.page));
    for (const path of paths) visited.add(kindOf(path));
    for (const path of paths) {
      for (const link of await explore(visit, path)) {
        if (!visited.has(kindOf(link))) paths.push(link);
        visited.add(kindOf(link));
      }
    }
    await visit.page.close();
    const faults = [...visit.faults].map(([fault, place]) => `${fault} (${place})`);
    assert.equal(faults.length, 0, faults.join('\n'));
    assert.deepEqual(browser.trouble.splice(0), []);
  });
}

test('the visit reaches the main pages, and notices both kinds of fault', async (t) => {
  t.diagnostic(`${visited.size} kinds of page, ${new Set(tried).size} controls`);
  for (const kind of ['/apply/', '/positions/', '/debriefs/', '/rooms/', '/kits/', '/operation']) {
    assert.ok(visited.has(kind), kind);
  }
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
