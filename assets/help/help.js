// The handbook's pages: colours as chosen in the app, search without asking anybody but this node, copying.
'use strict';

const SHOWN_MAX = 12;
// What is worth less than so much of the best place is not shown.
const SHARE_MIN = 0.3;
const SNIPPET_CHARS = 150;

// As chosen in the app, for people who dictate or touch keys by accident.
let singleKeys = true;

// Before anything is painted.
try {
  singleKeys = localStorage.getItem('greenroom.keys') !== 'off';
  const chosen = localStorage.getItem('greenroom.theme');
  if (chosen === 'light' || chosen === 'dark') document.documentElement.dataset.theme = chosen;
} catch {
  // A browser that keeps nothing shows the colours of its system.
}

let sections = null;

async function load() {
  const answer = await fetch('/help/search.json');
  if (!answer.ok) throw new Error(`status ${answer.status}`);
  return answer.json();
}

// As people type them, without what stands around.
function wordsOf(text) {
  const words = text.toLowerCase().match(/[\p{L}\p{N}][\p{L}\p{N}._-]*/gu) ?? [];
  return words.map((word) => word.replace(/[._-]+$/, ''));
}

// A word is found at the beginning of one; a short one among others has to be the whole.
function patternOf(word, alone) {
  const text = word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&');
  const end = alone || word.length > 3 ? '' : '(?![\\p{L}\\p{N}])';
  return new RegExp(`(^|[^\\p{L}\\p{N}])${text}${end}`, 'giu');
}

const has = (text, pattern) => text.search(pattern) >= 0;

// The best places first. Rare words tell more than common ones, words that stand side by side more than scattered ones,
// and headings what a section is about.
function search(typed) {
  // Paths in a message are those of the machine that it came from.
  const told = wordsOf(typed.replace(/\/\S+/g, ' '));
  const words = told.length > 0 ? told : wordsOf(typed);
  const known = new Map();
  for (const word of new Set(words)) {
    const pattern = patternOf(word, words.length === 1);
    const here = sections.filter((one) => has(`${one.page} ${one.heading} ${one.text}`, pattern));
    const weight = Math.log(1 + sections.length / here.length);
    if (here.length > 0) known.set(word, { pattern, here: new Set(here), weight });
  }
  const judged = sections.map((one) => {
    one.line ??= ` ${wordsOf(one.text).join(' ')} `;
    let worth = 0;
    for (const { pattern, here, weight } of known.values()) {
      if (!here.has(one)) continue;
      worth += weight * (1 + (has(one.heading, pattern) ? 2 : 0) + (has(one.page, pattern) ? 1 : 0));
    }
    words.forEach((word, n) => {
      const next = words[n + 1];
      if (known.has(word) && known.has(next) && one.line.includes(` ${word} ${next}`))
        worth += known.get(word).weight + known.get(next).weight;
    });
    // What to look up stands behind what to do.
    return { one, worth: one.group === 'Reference' ? worth * 0.4 : worth };
  });
  judged.sort((a, b) => b.worth - a.worth);
  const patterns = [...known.values()].map(({ pattern }) => pattern);
  const enough = judged.filter(({ worth }) => worth > 0 && worth >= SHARE_MIN * judged[0].worth);
  return enough.map(({ one }) => ({ ...one, patterns }));
}

// Where in a text most of the words are near each other.
function snippet(text, wanted) {
  const places = wanted.flatMap((pattern) => [...text.matchAll(pattern)].map((match) => match.index + match[1].length));
  const near = (from) => places.filter((at) => at >= from && at < from + SNIPPET_CHARS).length;
  const best = places.reduce((best, at) => (near(at) > near(best) ? at : best), places[0] ?? 0);
  const from = best < 40 ? 0 : text.lastIndexOf(' ', best - 30) + 1;
  const to = text.length <= from + SNIPPET_CHARS ? text.length : text.lastIndexOf(' ', from + SNIPPET_CHARS);
  return (from > 0 ? '… ' : '') + text.slice(from, to) + (to < text.length ? ' …' : '');
}

function marked(text, wanted) {
  const line = document.createElement('span');
  const ends = wanted.flatMap((pattern) =>
    [...text.matchAll(pattern)].map((match) => [match.index + match[1].length, match.index + match[0].length]));
  let at = 0;
  for (const [from, to] of ends.sort((a, b) => a[0] - b[0] || b[1] - a[1])) {
    if (from < at) continue;
    const mark = document.createElement('mark');
    mark.textContent = text.slice(from, to);
    line.append(text.slice(at, from), mark);
    at = to;
  }
  line.append(text.slice(at));
  return line;
}

function place(one) {
  const item = document.createElement('li');
  const link = document.createElement('a');
  const title = document.createElement('strong');
  link.href = one.to;
  title.textContent = one.heading ? `${one.page}: ${one.heading}` : one.page;
  link.append(title, marked(snippet(one.text, one.patterns), one.patterns));
  item.append(link);
  return item;
}

function findPlaces() {
  const form = document.getElementById('search');
  const words = document.getElementById('words');
  const found = document.getElementById('found');
  const places = document.getElementById('places');
  const count = document.getElementById('count');
  const close = () => setOpen(false);

  // The results cover parts of the page's links, and a click on the rest would only be a slip.
  function setOpen(isOpen) {
    found.hidden = !isOpen;
    document.querySelector('.sheet').inert = isOpen;
  }

  async function show() {
    const typed = words.value;
    if (typed.trim() === '') return close();
    try {
      sections ??= await load();
    } catch {
      count.textContent = 'Search could not be loaded. Reload the page to try again.';
      setOpen(true);
      return;
    }
    // Somebody has typed on meanwhile.
    if (typed !== words.value) return;
    const all = search(typed);
    places.replaceChildren(...all.slice(0, SHOWN_MAX).map(place));
    count.textContent =
      all.length === 0
        ? 'No results. Try fewer words.'
        : all.length > SHOWN_MAX
          ? `Top ${SHOWN_MAX} of ${all.length} results`
          : `${all.length} ${all.length === 1 ? 'result' : 'results'}`;
    setOpen(true);
  }

  // From the field down through the places and up again.
  function step(event) {
    if (event.key === 'Escape') {
      // In this order, for the focus opens it.
      words.focus();
      close();
      return;
    }
    const links = [words, ...places.querySelectorAll('a')];
    const at = links.indexOf(document.activeElement);
    if (event.key === 'Enter' && at === 0 && links.length > 1 && !found.hidden) links[1].click();
    const next = { ArrowDown: at + 1, ArrowUp: at - 1 }[event.key];
    if (next === undefined || at < 0 || !links[next]) return;
    event.preventDefault();
    links[next].focus();
  }

  form.hidden = false;
  words.addEventListener('input', show);
  words.addEventListener('focus', show);
  form.addEventListener('keydown', step);
  places.addEventListener('click', close);
  document.addEventListener('click', (event) => form.contains(event.target) || close());
  form.addEventListener('focusout', (event) => {
    if (event.relatedTarget && !form.contains(event.relatedTarget)) close();
  });
  document.addEventListener('keydown', (event) => {
    if (!singleKeys || event.key !== '/' || event.ctrlKey || event.metaKey || event.altKey) return;
    if (event.target === words) return;
    event.preventDefault();
    words.focus();
  });
}

// Over plain http there is no clipboard; the text is selected then, for Ctrl+C.
async function copy(button, code) {
  const selection = getSelection();
  try {
    await navigator.clipboard.writeText(code.textContent.trimEnd());
    button.textContent = 'Copied';
  } catch {
    selection.selectAllChildren(code);
    button.textContent = 'Selected: press Ctrl+C';
  }
  setTimeout(() => (button.textContent = 'Copy'), 2500);
}

function addCopying() {
  for (const block of document.querySelectorAll('main pre')) {
    const frame = document.createElement('div');
    const button = document.createElement('button');
    frame.className = 'code';
    button.className = 'button copy no-print';
    button.type = 'button';
    button.textContent = 'Copy';
    // So that `Copied` is heard, too.
    button.ariaLive = 'polite';
    button.addEventListener('click', () => copy(button, block.querySelector('code')));
    block.replaceWith(frame);
    frame.append(block, button);
  }
}

document.addEventListener('DOMContentLoaded', () => {
  addCopying();
  findPlaces();
});
