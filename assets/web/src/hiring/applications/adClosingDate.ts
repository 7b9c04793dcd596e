// Finds the closing date that a job ad states, in any of the pages' languages.

const LANGUAGES = ['en', 'de', 'es', 'fr'];
// The server's limit.
const DAYS_AHEAD_MAX = 731;
// A date without a year that is further away has more likely passed.
const DAYS_AHEAD_WITHOUT_YEAR_MAX = 183;
// The date follows its label, after at most a weekday and a time.
const CHARS_AFTER_LABEL = 60;
const DAY_MS = 86_400_000;

const LABELS = [
  'closing date|applications? (?:close|deadline|due)|deadline(?: for applications|:)|closes:',
  'apply (?:by|no later than)',
  'bewerbungs(?:frist|schluss)|bewerb(?:(?!befrist)[^.\\n]){0,60}? bis',
  'fecha (?:limite|de cierre)|plazo de (?:solicitud|inscripcion|presentacion)',
  'date (?:limite|de cloture)|candidat[^.\\n]{0,60}? (?:avant le|jusqu.au)',
];
const LABEL = new RegExp(`\\b(?:${LABELS.join('|')})`, 'g');
// A date after one of these is about something else, as in "Closing date: open, start 1 March".
const OTHER_SUBJECT =
  /\b(?:interview|start|begin|vorstellung|eintritt|entrevista|inicio|entretien|debut)/;
// Text from a PDF or an email has line breaks within its sentences.
const WRAPPED = /\b(is|on|by|am|zum|el|le) *\r?\n\s*/g;

const NUMBERS = /\b(\d{4}|\d\d?)([-./])(\d\d?)\2(\d{4}|\d\d?)\b/;
const DAY_FIRST = /\b(\d\d?)(?:st|nd|rd|th|er|\.)? (?:of |de )?([a-z]+)\.?,?(?: (?:de )?(\d{4}))?/g;
const MONTH_FIRST = /\b([a-z]+)\.? (\d\d?)(?:st|nd|rd|th)?\b,?(?: (\d{4}))?/g;

interface Reading {
  year: number | undefined;
  month: number;
  day: number;
}

const plain = (text: string): string => text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '');

function monthNames(language: string): string[] {
  const format = new Intl.DateTimeFormat(language, { month: 'long', timeZone: 'UTC' });
  return Array.from({ length: 12 }, (_, month) => plain(format.format(Date.UTC(2000, month))));
}

// From 1 to 12, also for an abbreviation. 0 for another word.
function monthOf(word: string): number {
  if (word.length < 3) return 0;
  const found = LANGUAGES.map((one) => monthNames(one).findIndex((name) => name.startsWith(word)));
  return (found.find((month) => month >= 0) ?? -1) + 1;
}

// Only with slashes or dashes can the month come first.
function inNumbers([, first = '', sign, second, last = '']: RegExpExecArray): Reading[] {
  if (first.length === 4) return [{ year: +first, month: Number(second), day: +last }];

  const year = last.length === 4 ? +last : 2000 + +last;
  const dayFirst = { year, month: Number(second), day: +first };
  const monthFirst = { year, month: +first, day: Number(second) };
  return sign === '.' ? [dayFirst] : [dayFirst, monthFirst];
}

// What the first date in a text can mean.
function readingsOf(text: string): Reading[] {
  const named = (index: number, day = '', word = '', year?: string) => ({
    index,
    readings: [{ year: year ? +year : undefined, month: monthOf(word), day: +day }],
  });
  const inWords = [
    ...[...text.matchAll(DAY_FIRST)].map((it) => named(it.index, it[1], it[2], it[3])),
    ...[...text.matchAll(MONTH_FIRST)].map((it) => named(it.index, it[2], it[1], it[3])),
  ].filter(({ readings }) => readings[0]?.month);

  const numbers = NUMBERS.exec(text);
  const all = [
    ...inWords,
    ...(numbers ? [{ index: numbers.index, readings: inNumbers(numbers) }] : []),
  ];
  return all.sort((a, b) => a.index - b.index)[0]?.readings ?? [];
}

// Null unless it is a day of the calendar.
function dateOf(year: number, { month, day }: Reading): string | null {
  const date = new Date(Date.UTC(year, month - 1, day));
  const isReal = date.getUTCMonth() === month - 1 && date.getUTCDate() === day;
  return isReal ? date.toISOString().slice(0, 10) : null;
}

// Empty unless the ad states one date, which is still to come. "03/04/2027" states two.
export function closingDateIn(ad: string, today: string): string {
  const text = plain(ad).replace(/[*#_]/g, '').replace(WRAPPED, '$1 ');
  const thisYear = Number(today.slice(0, 4));
  const isWithin = (date: string | null, days: number): boolean =>
    !!date && date >= today && Date.parse(date) - Date.parse(today) <= days * DAY_MS;
  const resolve = (reading: Reading): string | null => {
    if (reading.year) return dateOf(reading.year, reading);
    const dates = [thisYear, thisYear + 1].map((year) => dateOf(year, reading));
    return dates.find((date) => isWithin(date, DAYS_AHEAD_WITHOUT_YEAR_MAX)) ?? null;
  };

  const dates = [...text.matchAll(LABEL)].flatMap((label) => {
    // The date may stand below its label. What follows its line or sentence is another subject.
    const after = text.slice(label.index + label[0].length).replace(/^[\s:]+/, '');
    const sentences = after.slice(0, CHARS_AFTER_LABEL).replace(/([a-z]{5})\. /g, '$1\n');
    const [statement = ''] = sentences.split(/[\n;|]/);
    const [own = ''] = statement.split(OTHER_SUBJECT);
    return readingsOf(own).map(resolve);
  });
  const [date = '', other] = new Set(dates.filter((one) => one !== null));
  return !other && isWithin(date, DAYS_AHEAD_MAX) ? date : '';
}
