// Suggests whose CV a text is. A person checks the result before it is stored.
import { emailsIn, type FoundEmail } from './contactEmails.ts';
import { fold } from '../../lib/search.ts';
import { isDocumentTitle, isSectionHeading } from '../../shared/cv/headings.ts';

export type Doubt = 'referee' | 'unclear' | 'owner' | 'name';

export interface Contact {
  name: string;
  // The most likely one first.
  emails: string[];
  // Why a person must compare the suggestion with the file.
  doubt: Doubt | null;
}

// A side column can come before the name.
const NAME_LINES_MAX = 80;
const EMAILS_MAX = 4;
const WORD_CHARS_MAX = 300;
// An address in these first lines is in the letterhead.
const LETTERHEAD_LINES = 8;
const SHARED_MAILBOX =
  /^(hr|jobs?|careers?|info|office|recruit\w*|bewerbung|(your\W?)?(name|e?mail))@/;
const SEPARATOR = /[|•·,;:/\t–—]| - | {3}/;
// Markdown, asides, nicknames, labels, and the badges that a job board appends to the name.
const DECORATION =
  /[#*]|\(.*?\)|["“]\p{L}+["”] |^PERSONAL INFORMATION |^I['’]m |(Featured|Premium) (Resume|CV)/gu;
const UNSPACED = /[\p{Script=Han}\p{Script=Hangul}]/u;
const NAME_LABEL =
  /^(full name|name|nom( et prénom)?|nombres?( completo| y apellidos)?|nome|naam|imię i nazwisko|adı? soyadı?|фио|الاسم|성명|姓名|氏名)\s*[:：]\s*/i;
const DOCUMENT_WORD =
  /^(cv|surname|resume|curriculum|vitae|lebenslauf|europass|of|dr|mr|ms|mrs|bsc|msc|phd|final|copy)$/;
const PARTICLE = /^(van|von|der?|den|d[aiou]s?|del|la|le|ter|y|e|bint?[ei]?|(al|el)-?.*|d['’].+)$/;
// Words of the headings and job titles that stand where a name could.
const NOT_IN_A_NAME = new Set(
  `about accountant address administrator analyst and application architect assistant career college
  consultant contact coordinator cover current data dear designer details developer director education email
  engineer engineering experience history information institute intern languages letter linkedin
  management manager marketing mobile nurse objective officer personal phone professional profile projects
  references road sales scan school science scientist skills software specialist street student
  summary teacher technical technician university work
  angaben berufserfahrung bewerbung competences coordonnees dados dane daten dati datos donnees
  experiencia gegevens informacion informations informazioni kontakt kontaktdaten osobowe perfil
  personales personali personliche personnelles persoonlijke pessoais profil werdegang`.split(
    /\s+/,
  ),
);

// `links` are the file's `mailto:` URLs.
export function contactOf(text: string, fileName: string, links: readonly string[] = []): Contact {
  const normalised = text.normalize('NFKC');
  const found = emailsIn(normalised, links);
  const stem = withoutTitle(
    fileName
      .normalize('NFKC')
      .replace(/\.\w+$/, '')
      .replace(/[_-]+/g, ' '),
  );
  const first = found.find((email) => !email.isReferee)?.address ?? '';
  const written = nameIn(normalised, [localPart(first), stem]);
  const name = written.name || nameOfFile(stem);
  // A referee's address can come first, and a template's link can outlast its text.
  const rank = (email: FoundEmail): number =>
    Number(isNamedAfter(name, email.address)) * 2 - Number(email.isReferee);
  found.sort((a, b) => rank(b) - rank(a));
  const isConfirmed = written.isLabelled || sharedWords(written.name, stem) > 0;
  const doubt = written.hasRival ? 'name' : doubtOf(name, isConfirmed, found);
  return { name, emails: found.slice(0, EMAILS_MAX).map((email) => email.address), doubt };
}

// A suggestion is certain only if two things in the file agree.
function doubtOf(
  name: string,
  isConfirmed: boolean,
  [best, ...others]: FoundEmail[],
): Doubt | null {
  if (!best) return null;
  if (best.isReferee) return 'referee';
  const isPart = (other: FoundEmail): boolean => other.address.includes(best.address);
  if (best.isUnclear || others.some(isPart)) return 'unclear';
  if (isNamedAfter(name, best.address)) {
    // The address that is shown may have been typed over an old link.
    return best.line === Infinity && others.some((other) => !other.isReferee) ? 'owner' : null;
  }
  const isOnly = best.line < LETTERHEAD_LINES && others.every((other) => other.isReferee);
  if (!isOnly || SHARED_MAILBOX.test(best.address)) return 'owner';
  return isConfirmed ? null : 'name';
}

function isNamedAfter(name: string, email: string): boolean {
  const words = name.split(/[ -]/).map(folded);
  const forms = [...words, words.join(''), words.map((word) => word[0]).join('')];
  const local = localPart(email);
  const spelledOut = name.replace(/[äöü]/gi, '$&e').replaceAll('ß', 'ss');
  return (
    sharedWords(`${name} ${spelledOut}`, local) > 0 ||
    words.includes(email.split(/[@.]/).at(-2) ?? '@') ||
    [name, spelledOut].some((form) => sharedWords(form, email) > 1) ||
    forms.some((form) => form.length > 1 && form === folded(local))
  );
}

interface WrittenName {
  name: string;
  isLabelled: boolean;
  // The first line looks like another name.
  hasRival: boolean;
}

// The phrase that looks most like a name: near the top, and echoed by the address or the file name.
function nameIn(text: string, hints: string[]): WrittenName {
  const lines = text
    .split('\n')
    .map((line) => withoutTitle(line.slice(0, WORD_CHARS_MAX).replace(DECORATION, '').trim()))
    .filter(Boolean)
    .slice(0, NAME_LINES_MAX);
  let best = { name: '', score: 0, isLabelled: false };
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
      if (score > best.score) best = { name, score, isLabelled: NAME_LABEL.test(line) };
    }
  }
  const top = asName(lines[0] ?? '');
  // A heading in an unknown language looks like a name, and may be the file's name too.
  const isHeading = top === best.name && sharedWords(top, hints[0] ?? '') === 0;
  const below = isHeading ? lines.slice(1, 3).map(asName) : [];
  const owner = below.find((name) => sharedWords(name, hints[0] ?? '') > 0);
  if (owner) return { name: owner, isLabelled: false, hasRival: true };
  return {
    ...best,
    hasRival: top !== '' && top !== best.name && sharedWords(top, best.name) === 0,
  };
}

// "Hoja de vida de Ana Gil" without its first four words.
function withoutTitle(line: string): string {
  const words = line.split(' ');
  const length = [4, 3, 2, 1].find((n) => isDocumentTitle(words.slice(0, n).join(' ')));
  return words.slice(length).join(' ');
}

function nameOfFile(stem: string): string {
  const words = stem.replace(/(\p{Ll}{2})(\p{Lu})/gu, '$1 $2').match(/[\p{L}\p{M}']+/gu) ?? [];
  return asName(words.map(capitalised).join(' '));
}

// The name at the start of a phrase, or nothing.
function asName(phrase: string): string {
  if (isDocumentTitle(phrase) || isSectionHeading(phrase)) return '';
  if (UNSPACED.test(phrase)) {
    return /^(\p{Lo} ?){2,4}$/u.test(phrase) &&
      !/简历|簡歷|履[歴歷]|経歴|信息|이력/.test(phrase.replaceAll(' ', ''))
      ? phrase.trim()
      : '';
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
  // LaTeX leaves accented letters in lower case.
  const isUpper = (word: string): boolean =>
    word === word.toUpperCase() || /^[^a-z]*[A-Z]{2}[^a-z]*$/.test(word);
  return words.map((word) => (isUpper(word) ? capitalised(word) : word)).join(' ');
}

function capitalised(word: string): string {
  return word.replace(
    /(\p{L})([\p{L}\p{M}]*)/gu,
    (_, first: string, rest: string) =>
      first.toUpperCase() + rest.replaceAll('İ', 'i').toLowerCase(),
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
  return fold(text).replace(/\P{L}/gu, '');
}
