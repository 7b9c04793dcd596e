// Moves a selection through a conversation by sentences and words.
import { maskMarks } from '../../lib/transcriptMarks.ts';
import type { TextRange } from '../rating/passage.ts';
import type { Block } from './sections.ts';

export interface Cursor extends TextRange {
  turn: Block;
}

const SENTENCES = new Intl.Segmenter(undefined, { granularity: 'sentence' });
const WORDS = new Intl.Segmenter(undefined, { granularity: 'word' });

export function sentencesOf(turn: Block): Cursor[] {
  // Some captions have no punctuation. Their lines then count as sentences.
  const isPunctuated = /[.!?。]/.test(maskMarks(turn.text));
  const text = isPunctuated ? turn.text : turn.lines.map((line) => line.text).join('\n');
  return [...SENTENCES.segment(maskMarks(text))]
    .map(({ index, segment }) => ({
      turn,
      from: index + segment.length - segment.trimStart().length,
      to: index + segment.trimEnd().length,
    }))
    .filter(({ from, to }) => from < to);
}

// Widens a range that starts or ends inside a word.
export function wholeWords({ turn, from, to }: Cursor): Cursor {
  const words = WORDS.segment(maskMarks(turn.text));
  const [first, last] = [words.containing(from), words.containing(to - 1)];
  return { turn, from: first?.index ?? from, to: last ? last.index + last.segment.length : to };
}

// The selection after an arrow key, or undefined if it cannot go further.
export function moved(
  turns: readonly Block[],
  cursor: Cursor,
  { key, shiftKey }: Pick<KeyboardEvent, 'key' | 'shiftKey'>,
): Cursor | undefined {
  const { turn, from, to } = cursor;
  const forward = key === 'ArrowDown' || key === 'ArrowRight';
  const bySentence = key === 'ArrowDown' || key === 'ArrowUp';
  const units = bySentence ? sentencesOf(turn) : wordsOf(turn.text);
  if (shiftKey) {
    const end = forward ? units.find((one) => one.to > to) : units.findLast((one) => one.to < to);
    return end && end.to > from ? { turn, from, to: end.to } : undefined;
  }
  const next = forward
    ? units.find((one) => one.from > (bySentence ? to - 1 : from))
    : units.findLast((one) => one.from < from);
  if (!bySentence) return next && next.from < to ? { turn, from: next.from, to } : undefined;
  if (next) return { turn, ...next };
  const neighbour = turns[turns.indexOf(turn) + (forward ? 1 : -1)];
  return neighbour && sentencesOf(neighbour).at(forward ? 0 : -1);
}

// Each word with the punctuation that follows it.
function wordsOf(text: string): TextRange[] {
  const words: TextRange[] = [];
  for (const { index, segment, isWordLike } of WORDS.segment(maskMarks(text))) {
    const last = words.at(-1);
    if (isWordLike) words.push({ from: index, to: index + segment.length });
    else if (last?.to === index && segment.trim() !== '') last.to += segment.length;
  }
  return words;
}
