// Finds the interviewer's voice in a transcript. The microphone stays open while it speaks, and a
// browser's echo cancellation does not cover the voices of the operating system.
import type { TimedWord } from '../../api/types.ts';
import { spokenForms } from './spokenForm.ts';

// A loudspeaker still sounds for a moment after the engine reports the end.
export const ECHO_S = 0.3;
// A wireless one is later still, and some transcribers give only rough times.
const LATE_S = 1.5;
// Words that are closer than this belong to one phrase.
const GAP_S = 0.7;
// Fewer matches can be chance, and fewer stray words can be a misheard echo.
const SURE_WORDS = 4;
const STEM_LETTERS = 4;
// The most pieces in which one word is heard, as when an abbreviation is spelled out.
const PIECES_MAX = 6;

// What the interviewer said, and when. `to` is infinite while it speaks.
export interface Utterance {
  text: string;
  from: number;
  to: number;
}

// The positions of one word in the transcript and in the utterance.
type Match = [heard: number, said: number];

// A word as it sounds, and the indices of the transcript's words that it is a part of.
interface Piece {
  sound: string;
  sources: number[];
  word: TimedWord;
}

// The indices of the words of a passage that came from the loudspeaker.
export function echoIn(words: readonly TimedWord[], utterance: Utterance): number[] {
  const { text, from, to } = utterance;
  if (!words.some(([, start]) => start >= from - ECHO_S && start < to + ECHO_S)) return [];

  const said = spokenForms(text.split(/\s+/)).flat();
  const pieces = joinedAs(said, piecesOf(words, said));
  const echo = echoAmong(pieces, said, utterance);
  return [...new Set(echo.flatMap((at) => pieces[at]?.sources ?? []))];
}

// Spells figures out, and splits "CICD" where the utterance has "CI CD".
function piecesOf(words: readonly TimedWord[], said: readonly string[]): Piece[] {
  const compounds = new Map(
    said.flatMap((_, n) => runsAt(said, n)).map((run) => [run.join(''), run]),
  );
  const forms = spokenForms(words.map(([written]) => written));
  const split = (sound: string) => (said.includes(sound) ? null : compounds.get(sound)) ?? [sound];

  return words.flatMap(([written, start, end], at) => {
    const sounds = (forms[at] ?? []).flatMap(split);
    return (sounds.length > 0 ? sounds : ['']).map((sound, n): Piece => {
      const isLast = n >= sounds.length - 1;
      return { sound, sources: [at], word: [isLast ? written : sound, start, end] };
    });
  });
}

// Joins "code base" where the utterance has "codebase".
function joinedAs(said: readonly string[], pieces: readonly Piece[]): Piece[] {
  const soundOf = (run: Piece[]) => run.map(({ sound }) => sound).join('');
  const joined: Piece[] = [];
  let next = 0;
  for (const [at, piece] of pieces.entries()) {
    if (at < next) continue;
    const run = runsAt(pieces, at).findLast((one) => said.includes(soundOf(one))) ?? [piece];
    const [written, , end] = (run.at(-1) ?? piece).word;
    const sources = run.flatMap((one) => one.sources);
    joined.push({ sound: soundOf(run), sources, word: [written, piece.word[1], end] });
    next = at + run.length;
  }
  return joined;
}

// The runs of two or more items that begin at an index, shortest first.
function runsAt<T>(items: readonly T[], at: number): T[][] {
  const longest = items.slice(at, at + PIECES_MAX);
  return longest.slice(1).map((_, n) => longest.slice(0, n + 2));
}

function echoAmong(pieces: Piece[], said: string[], { from, to }: Utterance): number[] {
  const words = pieces.map(({ word }) => word);
  const first = words.findIndex(([, start]) => start >= from - ECHO_S);
  let end = words.findLastIndex(([, start]) => start < to + ECHO_S) + 1;
  if (first < 0 || end <= first) return [];

  const heard = pieces.map(({ sound }) => sound);
  let matches = align(heard.slice(first, end), said).map(([at, n]): Match => [first + at, n]);

  // An echo that is still running goes on with the utterance's next words.
  for (const [, start] of words.slice(end)) {
    const [at = NaN, n = NaN] = matches.at(-1) ?? [];
    if (at !== end - 1 || start > to + LATE_S || !isAlike(heard[end], said[n + 1])) break;
    matches.push([end++, n + 1]);
  }

  // An answer often begins with words of its question, but later than their echo would.
  const isLate = (words[first]?.[1] ?? 0) > from + LATE_S && isJoined(words, end);
  const isFew = matches.length < Math.min(SURE_WORDS, said.length / 2);
  if (isFew || (isLate && matches.length < 2 * SURE_WORDS)) matches = [];

  // A misheard end of the utterance is known by its place and its punctuation.
  const [lastHeard = NaN, lastSaid = NaN] = matches.at(-1) ?? [];
  const lacking = said.length - 1 - lastSaid;
  if (lacking > 0 && lacking < SURE_WORDS) {
    const rest = words.slice(lastHeard + 1, Math.min(end, lastHeard + lacking + 2));
    const stop = rest.findIndex(([word]) => /[.?]$/.test(word));
    if (stop >= 0) matches.push([lastHeard + 1 + stop, said.length - 1]);
  }

  const echo = matches.map(([at]) => at);
  let previous: Match = [first - 1, -1];
  for (const match of [...matches, [end, said.length] as Match]) {
    const start = previous[0] + 1;
    const stop = match[0];
    const missing = match[1] - previous[1] - 1;
    // "Post" has matched "PostgreSQL", whose rest is still to come. A piece has two letters or more.
    const unheard = (said[previous[1]] ?? '').length - (heard[previous[0]] ?? '').length;
    const rest = Math.max(0, Math.floor(unheard / 2));
    previous = match;

    // Other words are the person's if they reach beyond the utterance, or are too many to be it.
    const reachesOut =
      (start === first && isJoined(words, first)) || (stop === end && isJoined(words, end));
    const mayBeMisheard = matches.length > 0 ? rest + (missing && missing + 2) : SURE_WORDS - 1;
    if (reachesOut || stop - start > mayBeMisheard) continue;
    for (let at = start; at < stop; at += 1) {
      if ((words[at]?.[1] ?? 0) < to || matches.length > 0) echo.push(at);
    }
  }
  return echo;
}

// Whether a word follows the one before it without a pause.
function isJoined(words: readonly TimedWord[], at: number): boolean {
  return (words[at]?.[1] ?? Infinity) - (words[at - 1]?.[2] ?? -Infinity) < GAP_S;
}

function isAlike(a = '', b = ''): boolean {
  return a !== '' && a.slice(0, STEM_LETTERS) === b.slice(0, STEM_LETTERS);
}

// The longest common subsequence, with its matches as early as possible.
function align(heard: readonly string[], said: readonly string[]): Match[] {
  let above: Match[][] = [];
  for (const [at, word] of heard.entries()) {
    const row: Match[][] = [];
    for (const [n, other] of said.entries()) {
      const options = [above[n] ?? [], row[n - 1] ?? []];
      if (isAlike(word, other)) options.push([...(above[n - 1] ?? []), [at, n]]);
      row.push(options.reduce((best, one) => (one.length > best.length ? one : best)));
    }
    above = row;
  }
  return above.at(-1) ?? [];
}
