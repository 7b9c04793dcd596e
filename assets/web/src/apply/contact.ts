// Suggests whose CV a text is. A person checks the result before it is stored.

export interface Contact {
  name: string;
  // The most likely one first.
  emails: string[];
}

// A side column can come before the name.
const NAME_LINES_MAX = 80;
const EMAILS_MAX = 4;
const WORD_CHARS_MAX = 300;
const EMAIL = /[\p{L}\d_][\p{L}\d._%+'-]*@(?:[\p{L}\d-]+\.)+(?:[a-z]{2,}|[A-Z]{2,}|\p{L}{2,})/gu;
const SEPARATOR = /[|•·,;:/\t–—]| - | {3}/;
// Markdown, asides, and the badges that a job board's export appends to the name.
const DECORATION = /[#*]|\(.*?\)|(Featured|Premium) (Resume|CV)/g;
const UNSPACED = /[\p{Script=Han}\p{Script=Hangul}]/u;
const NAME_LABEL = /^(full name|name|nom|nombre|nome|naam|姓名|氏名)\s*[:：]\s*/i;
const DOCUMENT_WORD = /^(cv|resume|curriculum|vitae|lebenslauf|europass|of|dr|mr|ms|mrs|final|copy)$/;
const PARTICLE = /^(van|von|der?|den|d[aiou]s?|del|la|le|ter|y|e|bint?[ei]?|(al|el)-?.*|d['’].+)$/;
// Words of the headings and job titles that stand where a name could.
const NOT_IN_A_NAME = new Set(
  `about accountant address administrator analyst and application architect assistant career college
  consultant contact coordinator cover current data dear designer details developer director education email
  engineer engineering experience history information institute intern languages letter linkedin
  management manager marketing mobile nurse objective officer personal phone professional profile projects
  references road sales scan school science scientist skills software specialist street student
  summary teacher technical technician university work`.split(/\s+/),
);

export function contactOf(text: string, fileName: string): Contact {
  const normalised = text.normalize('NFKC');
  const words = normalised.split(/\s+/).filter((word) => word.length <= WORD_CHARS_MAX);
  const found = words.flatMap((word) => (word.includes('@') ? (word.match(EMAIL) ?? []) : []));
  const emails = [...new Set(found.map((email) => email.toLowerCase()))];
  const stem = fileName.normalize('NFKC').replace(/\.\w+$/, '');
  const name = nameIn(normalised, [localPart(emails[0] ?? ''), stem]) || nameOfFile(stem);
  // A referee's address can come first.
  const isOwn = (email: string): number => Math.sign(sharedWords(name, localPart(email)));
  return { name, emails: emails.sort((a, b) => isOwn(b) - isOwn(a)).slice(0, EMAILS_MAX) };
}

// The phrase that looks most like a name: near the top, and echoed by the address or the file name.
function nameIn(text: string, hints: string[]): string {
  const lines = text
    .split('\n')
    .map((line) => line.slice(0, WORD_CHARS_MAX).replace(DECORATION, '').trim())
    .filter(Boolean)
    .slice(0, NAME_LINES_MAX);
  let best = { name: '', score: 0 };
  for (const [n, line] of lines.entries()) {
    const cased = n === 0 && line === line.toLowerCase() ? capitalised(line) : line;
    const phrases = cased.replace(NAME_LABEL, '').split(SEPARATOR);
    // The items of a list of skills look like names too.
    if (n > 0 && phrases.length > 3) phrases.length = 1;
    // A large name is often set on two lines.
    const next = lines[n + 1] ?? '';
    const isEchoed = (words: string): boolean => sharedWords(words, hints.join('')) > 0;
    const isPair = !/\s/.test(next) || (isEchoed(line) && isEchoed(next));
    if (!/\s/.test(line) && isPair) phrases.push(`${line} ${next}`);
    for (const name of phrases.map(asName).filter(Boolean)) {
      const echoes = hints.reduce((sum, hint) => sum + Math.min(2, sharedWords(name, hint)), 0);
      const score = echoes * 3 + Math.max(0, 7 - n * 2) + (n < 15 && NAME_LABEL.test(line) ? 8 : 0);
      if (score > best.score) best = { name, score };
    }
  }
  return best.name;
}

function nameOfFile(stem: string): string {
  const words = stem.replace(/(\p{Ll}{2})(\p{Lu})/gu, '$1 $2').match(/[\p{L}\p{M}']+/gu) ?? [];
  return asName(words.map(capitalised).join(' '));
}

// The name at the start of a phrase, or nothing.
function asName(phrase: string): string {
  if (UNSPACED.test(phrase)) {
    return /^(\p{Lo} ?){2,4}$/u.test(phrase) && !/简历|履歴|이력/.test(phrase) ? phrase.trim() : '';
  }
  const all = phrase.split(/\s+/).filter((word) => word && !DOCUMENT_WORD.test(folded(word)));
  const end = all.findIndex(
    (word) =>
      !/^\p{L}[\p{L}\p{M}.'’-]*$/u.test(word) || /^(email|phone|mobile|tel)$/.test(folded(word)),
  );
  const words = end < 0 ? all : all.slice(0, end);
  const isNamePart = (word: string): boolean =>
    !NOT_IN_A_NAME.has(folded(word)) && (!/^\p{Ll}/u.test(word) || PARTICLE.test(word));
  const hasLength = words.length >= 2 && words.length <= 6 && words.join('').length > words.length;
  if (!hasLength || !words.every(isNamePart)) return '';
  return words.map((word) => (word === word.toUpperCase() ? capitalised(word) : word)).join(' ');
}

function capitalised(word: string): string {
  return word.replace(
    /(\p{L})([\p{L}\p{M}]*)/gu,
    (_, first: string, rest: string) => first.toUpperCase() + rest.replaceAll('İ', 'i').toLowerCase(),
  );
}

function sharedWords(name: string, hint: string): number {
  const letters = folded(hint);
  const words = name.split(/[ -]/).map(folded);
  return words.filter((word) => word.length > 2 && letters.includes(word)).length;
}

function localPart(email: string): string {
  return email.split('@')[0] ?? '';
}

function folded(text: string): string {
  return text.normalize('NFKD').toLowerCase().replace(/\P{L}/gu, '');
}
