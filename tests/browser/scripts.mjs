// Records the scripts that a page loads, to check that candidates get no admin or hiring code.
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { messagesOf } from './messages.mjs';

const SOURCES = new URL('../../assets/web/src/', import.meta.url);
const FILES = readdirSync(SOURCES, { recursive: true });
// Scripts are named after their components.
const PAGES = FILES.flatMap((file) => /\bpages\/(\w+)\.svelte$/.exec(file)?.[1] ?? []);
// Staff screens take their text from these groups of the catalogue.
const STAFF_TEXT = {
  admin: 'Erasure receipts',
  audit: 'Filter by action',
  debrief: 'Change decision',
  formText: 'Add a round',
  guide: 'End for everyone',
  kits: 'Duplicate to edit',
  operation: 'Transfer leadership',
  positions: 'No open positions',
  rating: 'Quote selected text',
  staffText: 'Interviewer insights',
};

// Paths that only the API clients of staff pages have.
const STAFF_PATHS = ['/admin/overview', '/admin/audit', '/me/today', '/interviewers'];

/**
 * @param {import('playwright-core').Page} page
 * @returns {Set<string>} The URLs of its scripts and messages, updated as the page loads more.
 */
export function watchScripts(page) {
  const urls = new Set();
  page.on('request', (request) => {
    const isMessages = /\/assets\/.*\.json$/.test(request.url());
    if (request.resourceType() === 'script' || isMessages) urls.add(request.url());
  });
  return urls;
}

/**
 * @param {Set<string>} urls
 * @param {string[]} pages The page components that must have been loaded, sorted, and no others.
 */
export async function assertNoStaffCode(urls, pages) {
  const names = [...urls].map((url) => /\/assets\/(\w+)-/.exec(url)?.[1]);
  assert.deepEqual(names.filter((name) => PAGES.includes(name)).sort(), pages);
  const scripts = await Promise.all([...urls].map(async (url) => (await fetch(url)).text()));
  for (const path of STAFF_PATHS) {
    assert.ok(!scripts.some((script) => script.includes(path)), `loaded a call to ${path}`);
  }
  const messages = messagesOf('en');
  for (const [group, phrase] of Object.entries(STAFF_TEXT)) {
    assert.ok(JSON.stringify(messages[group]).includes(phrase), `${group} lacks “${phrase}”`);
    assert.ok(!scripts.some((script) => script.includes(phrase)), `loaded messages of ${group}`);
  }
}
