// Splits an answer into paragraphs for reading. The text is not changed. Offsets are code points.

export interface Paragraph {
  from: number;
  to: number;
  // The white space up to the next paragraph.
  gap: string;
}

interface Word {
  text: string;
  from: number;
  to: number;
  gap: string;
}

// In words. A block of about seven lines reads well as it is.
const BLOCK_MAX = 85;
// A person who made paragraphs chose their length, so only a very long one is split.
const OWN_BLOCK_MAX = 150;
const PARAGRAPH = { min: 20, ideal: 50, max: 105 };

// What a place is worth as a break, in words of distance from the ideal length. Any sentence end
// beats any place within a sentence.
const WORTH = { sentenceEnd: 200, turn: 50, opener: 35, clause: 20 };

const SENTENCE_END = /[.!?…]["'”’»)]*$/u;
const ABBREVIATION = /^\(?(?:mrs?|ms|dr|prof|st|vs|approx|\p{Lu}|(?:\p{L}\.)+\p{L}|\d{1,2})\.$/iu;
// Words with which a speaker turns to the next part, and those that only often begin a sentence.
const TURN =
  /^(?:(?:um+|uh+m?) )?(?:and then|and so|and now|but then|after that|in the end|as a result|since then|looking back|for example|for instance|another thing|(?:so|then|now) (?:i|we|what|when|yeah)|anyway|however|eventually|finally|secondly|lastly)\b/u;
const OPENER = /^(?:(?:um+|uh+m?) (?:and|but|so|i|we)|(?:and|but) (?:i|we|my|it|when)|okay)\b/u;
// A paragraph does not end on one of these.
const LEADS_ON = /^(?:and|but|so|or|because|that|the|an?|to|of|in|i|we|you|um+|uh+m?),?$/iu;

function wordsOf(text: string): Word[] {
  const lengthOf = (part: string): number => Array.from(part).length;
  let at = lengthOf(text) - lengthOf(text.trimStart());

  return Array.from(text.matchAll(/(\S+)(\s*)/gu), ([, word = '', gap = '']) => {
    const from = at;
    const to = from + lengthOf(word);
    at = to + lengthOf(gap);
    return { text: word, from, to, gap };
  });
}

function endsSentence({ text }: Word): boolean {
  return SENTENCE_END.test(text) && !ABBREVIATION.test(text);
}

// A single line break within a sentence belongs to a list, or to pasted text.
function endsOwnParagraph(word: Word): boolean {
  const lineBreaks = word.gap.split('\n').length - 1;
  return lineBreaks > 1 || (lineBreaks === 1 && endsSentence(word));
}

function worthOfBreak(words: readonly Word[], at: number): number {
  const before = words[at - 1];
  if (!before || LEADS_ON.test(before.text)) return -WORTH.turn;

  const following = words.slice(at, at + 3).map(({ text }) => text);
  const opening = following.join(' ').toLowerCase().replaceAll(',', '');
  const ofOpening = TURN.test(opening) ? WORTH.turn : OPENER.test(opening) ? WORTH.opener : 0;

  if (endsSentence(before)) return WORTH.sentenceEnd + ofOpening / 4;
  return ofOpening + (/[,;:]$/u.test(before.text) || before.gap.includes('\n') ? WORTH.clause : 0);
}

// The index of the word that begins the paragraph after the one at `start`.
function nextStart(words: readonly Word[], start: number): number {
  const last = Math.min(start + PARAGRAPH.max, words.length - PARAGRAPH.min);
  // An equal share of the rest, so that the last paragraph is not the longest by far.
  const rest = words.length - start;
  const ideal = start + rest / Math.round(rest / PARAGRAPH.ideal);

  let best = { at: last, worth: -Infinity };
  for (let at = start + PARAGRAPH.min; at <= last; at += 1) {
    const worth = worthOfBreak(words, at) - Math.abs(at - ideal);
    if (worth > best.worth) best = { at, worth };
  }
  return best.at;
}

function split(block: Word[]): Word[][] {
  const parts: Word[][] = [];
  let start = 0;

  while (block.length - start > BLOCK_MAX) {
    const next = nextStart(block, start);
    parts.push(block.slice(start, next));
    start = next;
  }
  return [...parts, block.slice(start)];
}

// The paragraphs with their gaps add up to the text, unless it is only white space.
export function paragraphs(text: string): Paragraph[] {
  const blocks: Word[][] = [];
  let isOpen = false;
  for (const word of wordsOf(text)) {
    if (!isOpen) blocks.push([]);
    blocks.at(-1)?.push(word);
    isOpen = !endsOwnParagraph(word);
  }

  const limit = blocks.length > 1 ? OWN_BLOCK_MAX : BLOCK_MAX;
  const parts = blocks.flatMap((block) => (block.length > limit ? split(block) : [block]));

  return parts.map((words, index) => ({
    from: index === 0 ? 0 : (words[0]?.from ?? 0),
    to: words.at(-1)?.to ?? 0,
    gap: words.at(-1)?.gap ?? '',
  }));
}

// The same words with an empty line between their paragraphs, for a text field.
export function withParagraphs(text: string): string {
  const characters = Array.from(text);
  const parts = paragraphs(text).map(({ from, to }) => characters.slice(from, to).join(''));
  return parts.join('\n\n');
}
