// Quality: the personas, the accuracy of the feedback, the security cases and the size of a page.
// Sizes: the size of an optimised build and its packages.
import { execFile } from 'node:child_process';
import { readFileSync, readdirSync, statSync } from 'node:fs';
import { get } from 'node:http';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { brotliDecompressSync, gunzipSync } from 'node:zlib';
import { behaviour } from './behaviour.mjs';
import { OUT, ROOT } from './gate.mjs';
import { LANGUAGES } from '../browser/messages.mjs';
import { Site } from './site.mjs';

const run = promisify(execFile);
const SECURITY = join(ROOT, 'tests/security');
// Enough for a debug build on a busy machine.
const CASE_MS = 120_000;
const PACKAGES = /\.(deb|rpm|tar|tar\.gz)$/;
const TRUTHS = {
  T1: 'answers about which nothing wrong is said',
  T2: 'wrong statements an answer',
  T3: 'whether the question was answered, macro-F1',
  T4p: 'labels of sentences that are right',
  T4r: 'sentences with a part to name that get their label',
  T5p: 'contradictions told that are one',
  T5r: 'contradictions that are told',
  T6: 'rank correlation of the score with the model-labelled grade',
  T7: 'answers that lack something and get a hint for it',
  T8: 'pairs two grades apart the wrong way round',
};

// The figures of tests/eval/truth.py, without its slow confidence intervals.
async function accuracy(name, ...data) {
  const file = `${OUT}${name}.json`;
  const command = `'${process.env.GREENROOM_BIN}' score`;
  const args = ['--cmd', command, '--draws', '0', '--json', file, ...data];
  await run('python3', ['-B', join(ROOT, 'tests/eval/truth.py'), ...args]);
  return JSON.parse(readFileSync(file, 'utf8'));
}

// The held-out answers were not used in training, but have no contradictions. Those are measured
// on the truth set: rules find them, and no rule is trained.
export async function truth(gate) {
  const [heldOut, truthSet] = await Promise.all([
    accuracy('held-out', '--data', join(ROOT, 'tests/insight/held-out.ndjson')),
    accuracy('truth-set'),
  ]);
  for (const [id, what] of Object.entries(TRUTHS)) {
    gate.measure('truth', id, (id.startsWith('T5') ? truthSet : heldOut)[id].value, what);
  }
}

// Regression tests for security faults: every tests/security/test_*.py.
export async function cases(gate) {
  const files = readdirSync(SECURITY).filter((name) => /^test_.+\.py$/.test(name));
  const failed = [];
  for (const file of files) {
    const options = { cwd: SECURITY, timeout: CASE_MS };
    await run('python3', ['-B', '-m', 'unittest', file], options).catch((error) => {
      console.error(error.message);
      failed.push(file);
    });
  }
  const what = `of ${files.length} security cases fail: ${failed.join(', ') || 'none'}`;
  gate.measure('quality', 'cases', files.length > 0 ? failed.length : null, what);
}

// A file as a browser gets it: its bytes on the line, and its text.
function load(url) {
  const headers = { 'Accept-Encoding': 'br, gzip' };
  return new Promise((done, failed) => {
    const take = async (reply) => {
      const parts = [];
      for await (const part of reply) parts.push(part);
      const bytes = Buffer.concat(parts);
      const unpack = { br: brotliDecompressSync, gzip: gunzipSync };
      const read = unpack[reply.headers['content-encoding']] ?? ((plain) => plain);
      if (reply.statusCode !== 200) throw new Error(`${url}: ${reply.statusCode}`);
      done({ length: bytes.length, text: read(bytes).toString() });
    };
    get(url, { headers }, (reply) => take(reply).catch(failed)).on('error', failed);
  });
}

const REFERENCE = /(?:<script[^>]+src=|<link[^>]+(?:stylesheet|modulepreload)[^>]+href=)"([^"]+)"/g;
const IMPORT = /(?:^|[;}\s])import(?:[\w*{}\s,$]+from)?\s*"(\.[^"]+)"/g;
const LAZY_IMPORT = /\bimport\(["`](\.[^"`]+)["`]\)/g;

// Loads these files and all that they reference statically; the result maps URLs to files.
async function loadAll(urls) {
  const waiting = [...urls];
  const files = new Map();
  while (waiting.length > 0) {
    const url = waiting.pop();
    if (files.has(url)) continue;
    const file = await load(url);
    files.set(url, file);
    if (/\.(css|woff2)$/.test(url)) continue;
    const named = url.endsWith('.js') ? IMPORT : REFERENCE;
    for (const [, path] of file.text.matchAll(named)) waiting.push(new URL(path, url).href);
  }
  return files;
}

const lazyImports = ([url, { text }]) =>
  [...text.matchAll(LAZY_IMPORT)].map(([, path]) => new URL(path, url).href);

// A lobby may show a CV, and the staff's room prefetches the scorecard once it is joined.
const LOADED_TOGETHER = [
  ['Room', 'CandidateRoom', 'OwnCv'],
  ['Room', 'StaffRoom', 'ScorecardPanel', 'RoomCv'],
  ['Room', 'StaffRoom', 'Briefing', 'RoomCv'],
  ['Room', 'Round', 'RoomCv', 'RelatedApplications'],
  ['Home', 'TaskCount'],
];
// The code editor loads after the page, and tests/architecture/web.rs holds it to its own limit.
const EDITORS = new Set(['CodePad', 'CodeReview', 'CodeView']);
const STYLE = /"(assets\/[^"]+\.css)"/g;
const FONT = /(assets\/[\w-]+\.woff2)/g;
const SHELL_MESSAGES = /<meta name="messages" content="(\w+)"/;
const MESSAGES = /\(["`](\w+)["`],\(\)=>import\(["`]\.([^"`]+)/g;
const stem = (url) => url.split('/').at(-1).split('-')[0];

// The scripts of these lazily loaded components, each found through those before it.
async function scriptsOf(start, components) {
  const scripts = [];
  for (const component of components) {
    const offered = [...(await loadAll([start, ...scripts]))].flatMap(lazyImports);
    scripts.push(offered.find((url) => stem(url) === component));
  }
  return scripts;
}

// Loads these scripts with the font and their style sheets, which have the same names.
async function loadStyled(start, scripts) {
  const files = await loadAll([start, ...scripts]);
  const stems = new Set([...files.keys()].map(stem));
  const named = [...files.values()].flatMap(({ text }) => [...text.matchAll(STYLE)]);
  const styles = named.map(([, path]) => start + path).filter((url) => stems.has(stem(url)));
  const fonts = [...files.values()].flatMap(({ text }) => [...text.matchAll(FONT)]);
  const more = [...styles, ...fonts.map(([, path]) => start + path)];
  return new Map([...files, ...(await loadAll(more))]);
}

// The bytes of the messages that load with the shell and these scripts, in the longest language.
async function messageBytes(start, files, scripts) {
  const text = files.map((file) => file.text).join('\n');
  const lazy = [...text.matchAll(MESSAGES)];
  const own = lazy.filter(([, , script]) => scripts.some((url) => url.endsWith(script)));
  if (lazy.length === 0) throw new Error('no script loads messages');
  const names = new Set([SHELL_MESSAGES.exec(text), ...own].map(([, name]) => name));
  let most = 0;
  for (const language of LANGUAGES) {
    const loaded = await loadAll([...names].map((name) => `${start}assets/${language}/${name}.json`));
    most = Math.max(most, [...loaded.values()].reduce((sum, { length }) => sum + length, 0));
  }
  return most;
}

// The largest first visit with an empty cache: the shell, one page and its lazy parts.
export async function firstPage(gate) {
  const site = await Site.open();
  try {
    const start = `${site.server.url}/`;
    const visits = [];
    for (const page of [...(await loadAll([start]))].flatMap(lazyImports)) {
      const parts = lazyImports([page, await load(page)]).filter((url) => !EDITORS.has(stem(url)));
      visits.push([page], ...parts.map((part) => [page, part]));
    }
    for (const components of LOADED_TOGETHER) visits.push(await scriptsOf(start, components));
    let largest = { kilobytes: null, name: 'no page found' };
    for (const scripts of visits) {
      const files = [...(await loadStyled(start, scripts)).values()];
      const messages = await messageBytes(start, files, scripts);
      const kilobytes = files.reduce((sum, { length }) => sum + length, messages) / 1000;
      const name = scripts.map((url) => url.split('/').at(-1)).join(' and ');
      if (kilobytes > (largest.kilobytes ?? 0)) largest = { kilobytes, name };
    }
    const what = `kilobytes of the largest first page load, compressed (${largest.name})`;
    gate.measure('quality', 'page_kilobytes', largest.kilobytes, what);
  } finally {
    await site.close();
  }
}

const megabytes = (file) => statSync(file).size / 1e6;

export function sizes(gate, { packages }) {
  const binary = process.env.GREENROOM_BIN;
  gate.measure('sizes', 'binary_megabytes', megabytes(binary), 'megabytes of the program');
  if (!packages) {
    gate.skip('sizes', 'package_megabytes', 'no packages were named with --packages');
    return;
  }
  const found = readdirSync(packages).filter((name) => PACKAGES.test(name));
  const each = found.map((name) => megabytes(join(packages, name)));
  const largest = each.length > 0 ? Math.max(...each) : null;
  const what = `megabytes of the largest of ${found.join(', ') || 'no packages'}`;
  gate.measure('sizes', 'package_megabytes', largest, what);
}

export async function quality(gate) {
  await behaviour(gate);
  await truth(gate);
  await cases(gate);
  await firstPage(gate);
}
