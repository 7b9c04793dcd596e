// Finds a question to the interviewer at the end of an answer's text. Words alone cannot always
// tell it from a rhetorical one, so only a question that addresses the interviewer leaves the text.
import {
  ASKS_LEAVE,
  guessedTopic,
  INDIRECT,
  INVERTED,
  knownTopic,
  LEAD_IN,
  NARROWS,
  RHETORICAL,
  type Topic,
  YES_OR_NO,
} from './questionPhrases.ts';
import { isHesitation } from './requestPhrases.ts';
import { isReported, isStalling, type Word, wordsOf } from './requests.ts';

// A longer sentence is an answer, however it begins.
const QUESTION_WORDS_MAX = 32;
// After more words than "I have not had a job yet", the answer has begun.
const PREAMBLE_WORDS_MAX = 20;
// "At work, or anywhere?" asks back. A longer statement with a question mark only sounds unsure.
const FRAGMENT_WORDS_MAX = 7;
// Words are compared by this many letters, and shorter ones name no subject.
const STEM_LETTERS = 5;
const NO_SUBJECT =
  /^(about|would|could|should|which|where|there|think|thing\w*|somet\w+|examp\w+)$/;

const INVITES =
  /\bquestions (do you have|for (us|me))\b|\bany questions\b(?! about (?!the |this |our |us\b))|\bto ask (us|me)\b/i;
const ASKS_IF_IT_SUITS =
  / or\b| (ok|okay|alright|fine|counts?|enough|work|too (old|long|short|small))$/;
// Its answer is made of questions to another person.
const ASKS_FOR_QUESTIONS = /\b(what|which|how)\b[^.?]*\b(would|do|did) you (ask|say)\b/i;
// A person who goes on like this has answered their own question.
const SELF_ANSWER =
  /^(because|no|not|yes|yeah|probably|maybe|perhaps|sometimes|partly|honestly|absolutely|definitely|of course|the answer|i (dont )?think (so|it)|(to|for) me|it is|its|\w+ means)\b/;
// A person who goes on like this has had a question answered.
const ACKNOWLEDGES =
  /^(oh )?(ok|okay|alright|all right|thanks|thank you|i see|got it|fair enough|in that case|understood|(ill|i will) assume)\b( (so|well|then))*/;
// "What does success mean?" can also open an answer.
const MAY_BE_RHETORICAL: readonly Topic[] = ['meaning', 'employer'];

export interface QuestionBack {
  topic: Topic | 'invited';
  // Where it begins. It runs to the end of the text.
  from: number;
  text: string;
  // It stays in the answer: it may be rhetorical, or questions are what was asked for.
  isKept: boolean;
  // It is clearly meant for the interviewer, and needs no longer pause than a request.
  isClear: boolean;
}

interface Sentence {
  start: number;
  // Without hesitations and lead-ins.
  plain: string;
  hasMark: boolean;
  // A later clause has a subject of its own, so the sentence may have gone on into the answer.
  runsOn: boolean;
}

export const invitesQuestions = (asked: string): boolean => INVITES.test(asked);

// `asked` is the interviewer's question. The text before `repliedTo` has had its reply.
export function questionBack(text: string, asked: string, repliedTo = 0): QuestionBack | null {
  const words = wordsOf(text, repliedTo);
  const sentences = sentencesOf(text, words).filter(
    ({ start }) => fromOf(words, start) >= repliedTo,
  );
  const last = sentences.at(-1);
  if (!last) return null;

  function found(start: number, topic: QuestionBack['topic'], isKept: boolean, isClear: boolean) {
    const from = start === 0 ? 0 : fromOf(words, start);
    return { topic, from, text: text.slice(from), isKept, isClear };
  }

  // Every invited question is for the employer, even if it sounds like one about this practice.
  if (invitesQuestions(asked)) {
    const asks = (one: Sentence) => one.hasMark || isQuestion(one) || INDIRECT.test(one.plain);
    const first = sentences.find(asks);
    return first ? found(first.start, 'invited', true, asks(last)) : null;
  }

  const isStrict = ASKS_FOR_QUESTIONS.test(asked);
  const known = lastKnown(text, words, sentences, asked, isStrict);
  if (known) return found(known.start, known.topic, false, known.isClear);

  const [first = last] = sentences;
  const hasBegun = !isOnlyQuestions(text.slice(0, fromOf(words, first.start)), true);
  if (isStrict || hasBegun || !sentences.every(isQuestion) || isRhetorical(last, asked))
    return null;
  const all = plainOf(words.slice(first.start)).replace(LEAD_IN, '');
  return found(first.start, guessedTopic(all), !isAddressed(first, asked), false);
}

// Whether a text only asks, so that its answer is still to come.
export function isUnanswered(text: string, asked: string): boolean {
  return (
    !invitesQuestions(asked) && !ASKS_FOR_QUESTIONS.test(asked) && isOnlyQuestions(text, false)
  );
}

// Whether a question only rounds off the answer before it, as "Does that make sense?" does.
export function endsAnswer(text: string, { topic, from }: QuestionBack): boolean {
  const before = text.slice(0, from);
  if (topic === 'invited' || isOnlyQuestions(before, true)) return false;
  return topic === 'verdict' || wordsOf(before, 0).length > PREAMBLE_WORDS_MAX;
}

// What the words after the reply show about a question that was not clear, if anything.
export function meantAs(next: string): 'answer' | 'question' | null {
  const said = plainOf(wordsOf(next, 0));
  const rest = said
    .replace(ACKNOWLEDGES, '')
    .trimStart()
    .replace(/^well /, '');
  if (SELF_ANSWER.test(rest)) return 'answer';
  return ACKNOWLEDGES.test(said) ? 'question' : null;
}

function isOnlyQuestions(text: string, ifEmpty: boolean): boolean {
  const words = wordsOf(text, 0);
  if (words.length > 2 * QUESTION_WORDS_MAX) return false;
  const sentences = sentencesOf(text, words);
  return sentences.length === 0 ? ifEmpty : sentences.every(isQuestion);
}

// The known question among those that end the text, from where those questions begin.
function lastKnown(
  text: string,
  words: Word[],
  sentences: Sentence[],
  asked: string,
  isStrict: boolean,
) {
  const run = sentences.slice(sentences.findLastIndex((one) => !isQuestion(one)) + 1);
  const clauses = [...words.keys()].filter(
    (at) => at > (sentences.at(-1)?.start ?? 0) && words[at]?.before === 'clause',
  );
  const candidates = [
    ...run,
    ...clauses.map((at) => sentenceAt(text, words, at)).filter(isQuestion),
  ];

  for (const { start, plain } of candidates) {
    const known = knownTopic(plain);
    if (!known || RHETORICAL.test(plain) || words[start]?.isQuoted) continue;
    const isEarly = start <= PREAMBLE_WORDS_MAX && !isStrict;
    if (!(known.isAnywhere || isEarly) || isReported(words, start, words.length)) continue;
    // "How would you define leadership?" may only repeat what was asked.
    if (plainOf(wordsOf(asked, 0)).includes(plain)) continue;

    const opensAnswer = isStalling(text.slice(0, fromOf(words, start)));
    const isClear =
      known.isAnywhere ||
      /\byou (please )?(give|mean|hear|explain|clarify)\b/.test(plain) ||
      !MAY_BE_RHETORICAL.includes(known.topic);
    return { start: opensAnswer ? 0 : start, topic: known.topic, isClear };
  }
  return null;
}

function isQuestion({ plain, hasMark, runsOn }: Sentence): boolean {
  if (plain.split(' ').length > QUESTION_WORDS_MAX) return false;
  if (hasMark) return true;
  return !runsOn && !RHETORICAL.test(plain) && (INVERTED.test(plain) || knownTopic(plain) !== null);
}

// A person who asks about themselves, or repeats the question, is thinking aloud.
function isRhetorical({ plain }: Sentence, asked: string): boolean {
  if (RHETORICAL.test(plain)) return true;
  const isFragment = !YES_OR_NO.test(plain) && !/^(wh|how)/.test(plain);
  if (isFragment && plain.split(' ').length > FRAGMENT_WORDS_MAX) return true;
  if (/\byour?\b| or /.test(plain) || ASKS_LEAVE.test(plain)) return /^why /.test(plain);

  const isAboutSelf =
    /^(am i an?|(do|have|would) i) /.test(plain) ||
    (!YES_OR_NO.test(plain) && /\b(i|im|ive|my|me|myself|we)\b/.test(plain));
  if (NARROWS.test(plain)) return false;
  return (
    isAboutSelf || /^(why|was|were|did) /.test(plain) || (isFragment && sharesSubject(plain, asked))
  );
}

function isAddressed(sentence: Sentence, asked: string): boolean {
  const { plain } = sentence;
  if (isRhetorical(sentence, asked)) return false;
  if (NARROWS.test(plain) || /^are you |\byou (want|like|mean|prefer)\b/.test(plain)) return true;
  if (YES_OR_NO.test(plain) && ASKS_IF_IT_SUITS.test(plain)) return true;
  // "How do you calm an angry customer?" and "Is leadership about being loud?" open an answer.
  if (/^(how|what) do you /.test(plain) || sharesSubject(plain, asked)) return false;
  const isAboutCase = YES_OR_NO.test(plain) && /^\w+ (this|that|there)\b/.test(plain);
  return isAboutCase || /\byour?\b/.test(plain) || ASKS_LEAVE.test(plain);
}

function sharesSubject(plain: string, asked: string): boolean {
  const stems = (words: string[]) =>
    words
      .filter((word) => word.length >= STEM_LETTERS && !NO_SUBJECT.test(word))
      .map((word) => word.slice(0, STEM_LETTERS));
  const subjects = stems(wordsOf(asked, 0).map((word) => word.plain));
  return stems(plain.split(' ')).some((stem) => subjects.includes(stem));
}

// Those with words of their own. A lead-in such as "Sorry." joins the sentence after it.
function sentencesOf(text: string, words: Word[]): Sentence[] {
  const sentences: Sentence[] = [];
  let leadIn: number | null = null;
  for (const [start, word] of words.entries()) {
    if (word.before !== 'sentence') continue;
    const sentence = sentenceAt(text, words, start);
    const isEmpty = sentence.plain === '' || isStalling(sentence.plain);
    if (!isEmpty) sentences.push({ ...sentence, start: leadIn ?? start });
    leadIn = isEmpty ? (leadIn ?? start) : null;
  }
  return sentences;
}

// From a word to the end of its sentence.
function sentenceAt(text: string, words: Word[], start: number): Sentence {
  let end = start + 1;
  while (end < words.length && words[end]?.before !== 'sentence') end += 1;
  const plain = `${plainOf(words.slice(start, end))} `.replace(LEAD_IN, '').trim();
  const written = text.slice(fromOf(words, start), words[end]?.from);
  const runsOn = /[,;:] +((and|so|well|okay|because),? +)*(i|we|my)\b/i.test(
    written.replace(/^(\S+, +)+/, ''),
  );
  return { start, plain, hasMark: /\?[\s!.]*$/.test(written), runsOn };
}

function plainOf(words: readonly Word[]): string {
  const said = words.map(({ plain }) => plain).filter((word) => !isHesitation(word));
  return said.filter((word, at) => word !== said[at - 1]).join(' ');
}

const fromOf = (words: readonly Word[], at: number): number => words[at]?.from ?? 0;
