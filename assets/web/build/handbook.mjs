// The handbook as data: its pages in the order of docs/handbook/index.md, as HTML and as sections to search in.
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Marked, Renderer } from 'marked';

const ROOT = new URL('../../../', import.meta.url);
const INDEX = 'docs/handbook/index.md';
// Headings that a search leads to; smaller ones belong to what stands above them.
const DEPTH_MAX = 3;

// [{name, file, label, about, group, title, html, headings, sections, links, pictures}], the index first. `links` are those
// into the repository, [{file, anchor, href}], for whoever wants to know whether they lead somewhere.
export function handbook() {
  const places = [{ file: INDEX, name: 'index', label: 'Handbook', about: '', group: '' }, ...listed()];
  const names = new Map(places.map((place) => [place.file, place.name]));
  return places.map((place) => ({ ...place, ...page(place.file, names) }));
}

// A page's address on a node.
export function address(name) {
  return name === 'index' ? '/help' : `/help/${name}`;
}

// The blocks of code in a page, each with the comment before it: [{language, text, note}].
export function blocks(file) {
  const found = [];
  let note = null;
  const walk = (tokens) => {
    for (const token of tokens) {
      if (token.type === 'space') continue;
      if (token.type === 'code') found.push({ language: token.lang ?? '', text: token.text, note });
      const said = token.type === 'html' && /^<!--([^]*?)-->\s*$/.exec(token.raw);
      note = said ? said[1].trim() : null;
      for (const item of token.items ?? []) walk(item.tokens);
    }
  };
  walk(new Marked().lexer(read(file)));
  return found;
}

function read(file) {
  return readFileSync(new URL(file, ROOT), 'utf8');
}

// What the index names: a group for each of its headings, a page for each item.
function listed() {
  const places = [];
  let group = '';
  for (const token of new Marked().lexer(read(INDEX))) {
    if (token.type === 'heading' && token.depth === 2) group = token.text;
    if (token.type !== 'list') continue;
    for (const item of token.items) {
      const [, label, href, about] = /^\[(.+?)\]\((.+?)\)(?:: )?([^]*)$/.exec(item.text);
      const file = target(href, INDEX).file;
      places.push({ file, name: /([^/]+)\.md$/.exec(file)[1], label, about, group });
    }
  }
  return places;
}

// Where a relative link of a file leads.
function target(href, from) {
  const url = new URL(href, `repository:/${from}`);
  return { file: url.pathname.slice(1), anchor: decodeURIComponent(url.hash.slice(1)), href };
}

// A picture and its address on a node, which changes with the content so that browsers may keep it.
function picture(file) {
  const bytes = readFileSync(new URL(file, ROOT));
  const hash = createHash('sha256').update(bytes).digest('base64url').slice(0, 8);
  return { bytes, path: `/assets/help-${hash}-${file.split('/').at(-1)}` };
}

function page(file, names) {
  const [headings, links, taken] = [[], [], new Map()];
  const pictures = [];
  const renderer = {
    heading({ tokens, depth }) {
      const html = this.parser.parseInline(tokens);
      const text = plain(html);
      const id = anchor(text, taken);
      headings.push({ id, text, depth });
      if (depth === 1) return `<h1 id="${id}">${html}</h1>\n`;
      return `<h${depth} id="${id}"><a class="anchor" href="#${id}">${html}</a></h${depth}>\n`;
    },
    link({ href, tokens }) {
      const html = this.parser.parseInline(tokens);
      // Nothing here leads out of the node: it may have no way there.
      if (/^[a-z]+:/.test(href)) return plain(html) === href ? html : `${html} (${escaped(href)})`;
      const to = target(href, file);
      links.push(to);
      if (!names.has(to.file)) return html;
      const hash = to.anchor ? `#${to.anchor}` : '';
      return `<a href="${to.file === file ? hash : address(names.get(to.file)) + hash}">${html}</a>`;
    },
    code({ text, lang }) {
      return `<pre tabindex="0" data-language="${escaped(lang ?? '')}"><code>${escaped(text)}\n</code></pre>\n`;
    },
    table(token) {
      const html = Renderer.prototype.table.call(this, token);
      return `<div class="scroller" role="group" aria-label="Table" tabindex="0">${html}</div>\n`;
    },
    // The link opens it at full size, which a phone needs.
    image({ href, text }) {
      const found = picture(target(href, file).file);
      pictures.push(found);
      return `<a class="picture" href="${found.path}"><img src="${found.path}" alt="${escaped(text)}" loading="lazy"></a>`;
    },
    // Comments are for the tests.
    html: () => '',
  };
  const html = new Marked({ renderer }).parse(read(file));
  const title = headings.find(({ depth }) => depth === 1)?.text ?? file;
  return { title, html, headings, links, pictures, sections: sections(html, title) };
}

// As GitHub makes them, so that links hold there and here.
function anchor(text, taken) {
  const id = text.toLowerCase().replace(/[^\p{L}\p{M}\p{N}\p{Pc}\- ]/gu, '').replaceAll(' ', '-');
  const before = taken.get(id) ?? 0;
  taken.set(id, before + 1);
  return before === 0 ? id : `${id}-${before}`;
}

// A section begins with a heading that a link can lead to.
function sections(html, title) {
  const parts = html.split(new RegExp(`(?=<h[1-${DEPTH_MAX}] id=")`));
  return parts.filter((part) => part.trim() !== '').map((part) => {
    const [, depth, id, heading] = /^<h(\d) id="(.*?)">([^]*?)<\/h\d>/.exec(part) ?? [];
    const text = plain(heading === undefined ? part : part.slice(part.indexOf('</h') + 5));
    return { id: depth === '1' ? '' : (id ?? ''), heading: plain(heading ?? title), text };
  });
}

function plain(html) {
  const text = html.replace(/<(code|a|strong|em|del)\b[^>]*>|<\/(code|a|strong|em|del)>/g, '').replace(/<[^>]*>/g, ' ');
  const named = { lt: '<', gt: '>', quot: '"', '#39': "'", amp: '&' };
  return text.replace(/&(lt|gt|quot|#39|amp);/g, (_, name) => named[name]).replace(/\s+/g, ' ').trim();
}

export function escaped(text) {
  const named = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;', "'": '&#39;' };
  return text.replace(/[&<>"']/g, (character) => named[character]);
}
