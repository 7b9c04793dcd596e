// Writes the handbook's pages into dist/help, in the look of the app: plain files, with one small script for search
// and copying.
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { preprocessCSS, resolveConfig } from 'vite';
import { address, escaped, handbook } from './handbook.mjs';

const DIST = new URL('../dist/', import.meta.url);
const HELP = new URL('../../help/', import.meta.url);
const STYLES = new URL('../src/ui/styles/', import.meta.url);

mkdirSync(new URL('help/', DIST), { recursive: true });
mkdirSync(new URL('assets/', DIST), { recursive: true });
const style = await hashed('css', [
  ...['tokens.css', 'base.css', 'print.css'].map((name) => new URL(name, STYLES)),
  new URL('help.css', HELP),
]);
const script = await hashed('js', [new URL('help.js', HELP)]);
const pages = handbook();
for (const page of pages) writeFileSync(new URL(`help/${page.name}.html`, DIST), whole(page));
const pictures = pages.flatMap((page) => page.pictures);
for (const { path, bytes } of pictures) writeFileSync(new URL(`.${path}`, DIST), bytes);
// Of the schema page only the introduction: table names such as `scorecard` would outrank the guides.
const sections = pages.slice(1).flatMap(({ name, label, group, sections }) =>
  sections.filter(({ id }) => name !== 'schema' || !id).map(({ id, heading, text }) => ({
    to: address(name) + (id && `#${id}`),
    page: label,
    group,
    heading: id ? heading : '',
    text,
  })),
);
writeFileSync(new URL('help/search.json', DIST), JSON.stringify(sections));
// Remove what an earlier build wrote and this one did not.
const current = [style, script, '/help/search.json', ...pages.map(({ name }) => `/help/${name}.html`)];
current.push(...pictures.map(({ path }) => path));
for (const path of readdirSync(DIST, { recursive: true })) {
  const stale = /^(help\/|assets\/help-)/.test(path) && !current.includes(`/${path.replace(/\.(br|gz)$/, '')}`);
  if (stale) rmSync(new URL(path, DIST));
}
console.log(`handbook: ${pages.length} pages, ${sections.length} sections`);

// Under a name that changes with the content, so that browsers may keep it.
async function hashed(kind, parts) {
  const source = parts.map((part) => readFileSync(part, 'utf8')).join('\n');
  const text = kind === 'css' ? await compiled(source) : source;
  const sum = createHash('sha256').update(text).digest('base64url').slice(0, 8);
  const path = `assets/help-${sum}.${kind}`;
  writeFileSync(new URL(path, DIST), text);
  return `/${path}`;
}

// For Safari 16, the oldest of build/browsers.ts: it lacks light-dark(), which every colour uses.
async function compiled(css) {
  const options = { transformer: 'lightningcss', lightningcss: { targets: { safari: 16 << 16 } } };
  const config = await resolveConfig({ configFile: false, css: options }, 'build');
  return (await preprocessCSS(css, 'help.css', config)).code;
}

function whole(page) {
  const title = page.name === 'index' ? 'Handbook' : `${escaped(page.label)} · Handbook`;
  return `<!doctype html>
<html lang="en">
  <head>
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="color-scheme" content="light dark">
    <meta name="referrer" content="no-referrer">
    <link rel="icon" href="/favicon.svg" type="image/svg+xml">
    <title>${title} · Greenroom</title>
    <link rel="stylesheet" href="${style}">
    <script src="${script}"></script>
  </head>
  <body>
    <a class="skip button primary" href="#main">Skip to content</a>
    <header class="site-header">
      <a class="brand" href="/help"><img src="/favicon.svg" alt="" width="28" height="28">Handbook</a>
      <search id="search" hidden>
        <label class="hidden-text" for="words">Search the handbook</label>
        <input class="input" id="words" type="search" autocomplete="off" spellcheck="false"
          placeholder="Search, or paste an error message" aria-keyshortcuts="/">
        <div id="found" hidden>
          <p class="small soft" id="count" role="status"></p>
          <ol id="places"></ol>
        </div>
      </search>
      <a class="button quiet contents" href="#contents">Contents</a>
      <a class="button quiet" href="/">Back to Greenroom</a>
    </header>
    <div class="sheet">
      <main id="main" tabindex="-1">
${page.html}
      </main>
      <nav id="contents" class="no-print" aria-label="Handbook pages">
${menu(page)}
      </nav>
    </div>
  </body>
</html>
`;
}

// Every page, by its group; below the present one, what stands on it.
function menu(present) {
  const groups = [...new Set(pages.slice(1).map(({ group }) => group))];
  const item = (page) => {
    const here = page === present;
    const inside = here ? page.headings.filter(({ depth }) => depth === 2) : [];
    const links = inside.map(({ id, text }) => `<li><a href="#${id}">${escaped(text)}</a></li>`);
    const list = links.length > 0 ? `<ul>${links.join('')}</ul>` : '';
    const current = here ? ' aria-current="page"' : '';
    return `<li><a href="${address(page.name)}"${current}>${escaped(page.label)}</a>${list}</li>`;
  };
  const part = (group) =>
    `<h2>${escaped(group)}</h2>\n<ul>\n${pages.filter((page) => page.group === group).map(item).join('\n')}\n</ul>`;
  return groups.map(part).join('\n');
}
