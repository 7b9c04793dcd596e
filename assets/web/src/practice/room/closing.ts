// The words with which a person ends a spoken answer, and their replies to a prompt.
import { compile, isHesitation } from './requestPhrases.ts';
import { isReported, UNFINISHED, type Word, wordsOf } from './requests.ts';

// Bounds the search. Several closing phrases in a row are shorter.
const WORDS_MAX = 16;

const LEAD = '(so|and|but|well|yeah|yes|ok|okay|alright|all right|i think|i guess){0,4}';
const TAIL = '(really|now|for now|for me|from me|i think|i guess|please|thanks|thank you){0,3}';
const DONE = `((thats|that is) [about|pretty much|basically] (it|all|everything) [i have|ive got]|
  (thats|that is) [the end of] my answer|(im|i am) [all] (done|finished)|next question|
  that covers it|[i have] nothing [else|more] to add)`;
const NO = `(no|nein|non|nope|nah|not really|not (right now|at the moment)|nothing [else|more]|
  i (dont|do not) [think so]|(im|i am|thats|all) (good|fine)|done|[lets|we can] move on)`;
const CLOSING = compile(`(${LEAD} ${DONE} ${TAIL}){1,3}`);
const DECLINE = compile(`(${LEAD} (${NO}|${DONE}) ${TAIL}){1,3}`);
const ACCEPT = compile(
  `(oh|well|actually|no){0,2} (yes|yeah|yep|i do|wait|one more thing|one second|
    (im|i am) not (done|finished) [yet]){1,3} [actually|please]`,
);
const CONFIRM = compile(
  `(${LEAD} (yes|yeah|yep|right|exactly|correct|i did|i do|(thats|that is) (right|correct|true)) ${TAIL}){1,3}`,
);
// After one of these, "I'm done" is the main clause of a sentence of the answer.
const CONDITION = /^(when|whenever|once|if|after|until|unless|soon|by)$/;
// After one of these, "I'm done" is a part of the same clause.
const EMBEDS =
  /^(that|before|till|because|since|whether|where|why|how|as|so|like|now|time|moment|sure|(know|think|feel|mean|show|see|hope|guess|believe|decide|confirm|signal|reali[sz]e)(s|e?d)?|knew|felt)$/;
// A clause with a subject and this many words is probably complete.
const CLAUSE_WORDS = 4;

// The end of the text, if it says that the answer is over. Otherwise empty.
export function closingOf(text: string): string {
  const words = wordsOf(text, 0);
  const start = words.findIndex(
    (_, at) => matches(CLOSING, words.slice(at, at + WORDS_MAX + 1)) && standsApart(words, at),
  );
  return start < 0 ? '' : text.slice(words[start]?.from);
}

// The same after a person's own questions, where a "no" before those words belongs to them.
export function closingOfQuestions(text: string): string {
  const closing = closingOf(text);
  const words = wordsOf(text, 0);
  const start = words.findIndex(
    ({ before }, at) =>
      at > 0 && before === 'sentence' && matches(DECLINE, words.slice(at, at + WORDS_MAX + 1)),
  );
  const declined = start < 0 ? '' : text.slice(words[start]?.from);
  return closing !== '' && declined.length > closing.length ? declined : closing;
}

// Whether a whole reply says no more than "no", or no more than "yes".
export const declines = (reply: string): boolean => matches(DECLINE, wordsOf(reply, 0));
export const accepts = (reply: string): boolean => matches(ACCEPT, wordsOf(reply, 0));
// Whether it only agrees with a statement that the interviewer has said back.
export const confirms = (reply: string): boolean => matches(CONFIRM, wordsOf(reply, 0));

function matches(pattern: RegExp, words: readonly Word[]): boolean {
  if (words.length > WORDS_MAX || words.some(({ isQuoted }) => isQuoted)) return false;
  const said = words.map(({ plain }) => plain).filter((word) => !isHesitation(word));
  return pattern.test(`${said.filter((word, at) => word !== said[at - 1]).join(' ')} `);
}

function standsApart(words: readonly Word[], start: number): boolean {
  const before = words.slice(0, start);
  const previous = before.at(-1)?.plain ?? '';
  if (UNFINISHED.test(previous) || previous === 'the') return false;

  const sentence = before.slice(before.findLastIndex((word) => word.before === 'sentence'));
  // A transcriber can invent the end of "I'm done, he said", and the person then says it again.
  const isRepeated = matches(CLOSING, sentence.slice(0, -2));
  if (!isRepeated && isReported(words, start, words.length)) return false;
  if (words[start]?.before === 'sentence') return true;

  // Also where the transcriber has set no comma.
  if (words[start]?.plain === 'yeah' || words[start + 1]?.plain === 'yeah') return true;
  if (sentence.some(({ plain }) => CONDITION.test(plain))) return false;
  if (words[start]?.before === 'clause') return true;
  return words[start]?.plain === 'im' && endsWithWholeClause(sentence);
}

function endsWithWholeClause(sentence: readonly Word[]): boolean {
  const start = sentence.findLastIndex(
    ({ plain, before }) => before !== 'none' || plain === 'and' || plain === 'but',
  );
  const clause = sentence.slice(start).map(({ plain }) => plain);

  const hasSubject = clause.slice(0, 1 - CLAUSE_WORDS).some((word) => /^(i|we)$/.test(word));
  return hasSubject && !clause.slice(1 - CLAUSE_WORDS).some((word) => EMBEDS.test(word));
}
