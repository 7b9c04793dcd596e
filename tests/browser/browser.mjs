// A real headless Chromium that tells of every request to elsewhere and every breach of the content
// policy.
import assert from 'node:assert/strict';
import { existsSync, mkdirSync } from 'node:fs';
import { createRequire } from 'node:module';
import { basename, join } from 'node:path';
import { afterEach } from 'node:test';
import { accessibilityFaults, ALL_RULES, COLOUR_RULES } from './accessibility.mjs';
import { fontsLoaded } from './layout.mjs';

// An import would also scan the whole bundle for its exports, in every test file.
const { chromium } = createRequire(import.meta.url)('playwright-core');

const SHOTS = new URL('./shots/', import.meta.url).pathname;
const FLAGS = [
  '--headless',
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];
// run.sh sets this. A test with flags of its own ignores it, because most of those play sound.
const JS_FLAGS = process.env.CHROMIUM_JS_FLAGS ? [`--js-flags=${process.env.CHROMIUM_JS_FLAGS}`] : [];
// Full Chromium renders the popups of an address bar, and starts a spare process, for each person.
const UNUSED_FEATURES = [
  'WebUIOmniboxPopup',
  'WebUIOmniboxAimPopup',
  'PreloadTopChromeWebUI',
  'SpareRendererForSitePerProcess',
  // Chromium reads only the last such list, so Playwright's own is repeated here.
  'AimEnabled',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsFirstBalancedModeAutoEnable',
  'HttpsUpgrades',
  'LensOverlay',
  'MediaRouter',
  'NetworkTimeServiceQuerying',
  'OptimizationHints',
  'PaintHolding',
  'PreconnectToSearch',
  'ThirdPartyStoragePartitioning',
];
const DESKTOP = { width: 1280, height: 900 };
const PHONE = { width: 390, height: 844 };
// The narrowest screen that must do without scrolling sideways (WCAG 2.2, 1.4.10).
const NARROW = { width: 320, height: 640 };
// Only a fault takes this long: a shared machine may stand still for many seconds.
const PATIENCE_MS = Number(process.env.BROWSER_TIMEOUT_MS ?? 60_000);
const TOLD_CHARS = 700;
// A page that hangs must not hold up the report of its failure.
const FAULT_SHOT_MS = 5000;

// A wait that ended in vain says what was not there; this says what was.
const open = new Set();
afterEach(async (test) => {
  if (test.passed !== false) return;
  const pages = [...open].flatMap((browser) => browser.pages());
  for (const [n, page] of pages.entries()) {
    const text = await page.evaluate(() => document.body.innerText).catch(() => '');
    const lines = text.slice(0, TOLD_CHARS).replace(/\s*\n\s*/g, ' | ');
    console.log(`${new Date().toISOString()} ${test.name}: ${page.url()} showed: ${lines}`);
    const path = join(SHOTS, `fault-${basename(process.argv[1], '.mjs')}-${n + 1}.png`);
    await page.screenshot({ path, timeout: FAULT_SHOT_MS }).catch(() => undefined);
  }
});

// Resizes a page and waits until it is painted at the new size. Chromium sometimes never finishes a
// screenshot that is requested right after a resize.
export async function resize(page, size) {
  await page.setViewportSize(size);
  await page.waitForFunction(
    () => new Promise((painted) => requestAnimationFrame(() => requestAnimationFrame(painted))),
  );
  await fontsLoaded(page);
}

// Saves a picture in shots/ if SCREENSHOTS is set. No check reads them, and they are slow to take.
export async function screenshot(page, name, fullPage) {
  if (process.env.SCREENSHOTS) await page.screenshot({ path: join(SHOTS, `${name}.png`), fullPage });
}

// Like `screenshot`, after resizing the page for it.
export async function screenshotAt(page, size, name, fullPage) {
  if (!process.env.SCREENSHOTS) return;
  await resize(page, size);
  await screenshot(page, name, fullPage);
}

// The headless shell has the same engine and no window around it, so it needs less CPU time. It is
// used where it is installed and a test can do with it, unless CHROMIUM_KIND says otherwise.
function executable(full) {
  const browser = process.env.CHROMIUM_BIN ?? '/usr/bin/chromium';
  const shell = `${browser}-headless-shell`;
  const kind = process.env.CHROMIUM_KIND || (existsSync(shell) ? 'shell' : 'full');
  assert.match(kind, /^(full|shell)$/, 'CHROMIUM_KIND must be full or shell');

  return full || kind === 'full' ? browser : shell;
}

export class Browser {
  trouble = [];

  // `program` is a browser that Playwright has launched.
  constructor(origin, program) {
    mkdirSync(SHOTS, { recursive: true });
    this.origin = origin;
    this.program = program;
    open.add(this);
  }

  // `flags` and `env` are for a browser that trusts or finds what others do not.
  // `full` asks for the whole browser, with its devices, certificate store and PDF viewer.
  static async open(origin, { flags = [], env = {}, full = flags.length > 0 } = {}) {
    const extra = flags.length > 0 ? flags : JS_FLAGS;
    const options = {
      executablePath: executable(full),
      args: [...FLAGS, `--disable-features=${UNUSED_FEATURES}`, ...extra],
      env: { ...process.env, ...env },
    };
    // A failed launch says nothing about Greenroom, so it is reported and tried once more.
    const program = await chromium.launch({ ...options, timeout: PATIENCE_MS }).catch((error) => {
      console.log(`Chromium did not start, and is started again: ${error.message}`);
      return chromium.launch(options);
    });
    return new Browser(origin, program);
  }

  // A fresh person: no cookies, no storage.
  async person(device = {}) {
    // Without motion no picture and no contrast is taken in the middle of a change of colours.
    const context = await this.program.newContext({
      viewport: DESKTOP,
      locale: 'en-GB',
      timezoneId: 'UTC',
      reducedMotion: 'reduce',
      ...device,
    });
    context.setDefaultTimeout(PATIENCE_MS);
    await context.addInitScript(() => {
      window.__breaches = [];
      document.addEventListener('securitypolicyviolation', (event) => {
        window.__breaches.push(
          `${event.violatedDirective} ${event.blockedURI} ${event.sourceFile}`,
        );
      });
    });
    const page = await context.newPage();
    page.on('request', (request) => {
      const url = new URL(request.url());
      const own = url.host === new URL(this.origin).host;
      // Chromium's built-in PDF viewer loads its own parts by the last two, without the network.
      const local = ['data:', 'blob:', 'about:', 'chrome:', 'chrome-extension:'];
      if (!own && !local.includes(url.protocol)) {
        this.trouble.push(`request to ${url.href}`);
      }
    });
    page.on('pageerror', (error) =>
      this.trouble.push(`error on the page: ${error.stack ?? error}`),
    );
    page.on('console', (message) => {
      if (/Content Security Policy/i.test(message.text())) this.trouble.push(message.text());
    });
    return page;
  }

  // Looks at a page in light, dark and on a phone: pictures, accessibility, no sideways scrolling.
  async look(page, name) {
    await page.evaluate(() => window.scrollTo(0, 0));
    // A dialog covers the window, not the page behind it.
    const fullPage = (await page.locator('dialog[open]').count()) === 0;
    for (const colorScheme of ['light', 'dark']) {
      await page.emulateMedia({ colorScheme });
      await screenshot(page, `${name}-${colorScheme}`, fullPage);
      const rules = colorScheme === 'dark' ? COLOUR_RULES : ALL_RULES;
      await this.accessible(page, `${name}, ${colorScheme}`, rules);
    }
    await page.emulateMedia({ colorScheme: 'light' });
    await screenshotAt(page, PHONE, `${name}-phone`, fullPage);
    await resize(page, NARROW);
    const widths = await page.evaluate(() => ({
      page: document.documentElement.scrollWidth,
      window: window.innerWidth,
      wide: [...document.querySelectorAll('body *')]
        .filter((element) => element.getBoundingClientRect().right > window.innerWidth + 1)
        .map((element) => `${element.tagName}.${element.className?.baseVal ?? element.className}`)
        .slice(0, 5),
    }));
    assert.ok(widths.page <= widths.window, `${name} scrolls sideways: ${JSON.stringify(widths)}`);
    await resize(page, DESKTOP);
    const breaches = await page.evaluate(() => window.__breaches);
    assert.deepEqual(breaches, [], `${name} breaks the content policy`);
    assert.deepEqual(this.trouble, [], `${name}: faults on the page or requests to elsewhere`);
  }

  async accessible(page, name, rules = ALL_RULES) {
    const found = await accessibilityFaults(page, rules);
    assert.deepEqual(found, [], `${name}: serious accessibility faults`);
  }

  pages() {
    return this.program.contexts().flatMap((context) => context.pages());
  }

  async close() {
    open.delete(this);
    await this.program.close();
  }
}
