// Splits an answer after each commented sentence, so that a comment stays beside its words on a
// phone. Offsets are code points.

interface Span {
  from: number | null;
  to: number | null;
}

export interface Passage<Comment> {
  text: string;
  // With offsets in this passage.
  comments: Comment[];
}

// Dictation can lack punctuation. After this many characters, any space ends the passage.
const SENTENCE_MAX = 160;

function sentenceEnd(characters: string[], from: number): number {
  for (let at = from; at < characters.length; at += 1) {
    if (!/\s/.test(characters[at - 1] ?? '') || /\s/.test(characters[at] ?? '')) continue;
    const before = characters.slice(Math.max(0, at - 8), at).join('');
    if (/([.!?…]["”’)]?|\n)\s*$/.test(before) || at - from > SENTENCE_MAX) return at;
  }
  return characters.length;
}

// Comments on the whole answer come last.
export function passages<C extends Span>(text: string, comments: readonly C[]): Passage<C>[] {
  const characters = Array.from(text);
  const onWords = comments.filter(({ to }) => to !== null);
  const parts: { start: number; end: number; comments: C[] }[] = [];
  for (const comment of onWords.sort((a, b) => (a.from ?? 0) - (b.from ?? 0))) {
    const [from, to] = [comment.from ?? 0, comment.to ?? 0];
    let part = parts.at(-1);
    if (!part || from >= part.end) {
      part = { start: part?.end ?? 0, end: 0, comments: [] };
      parts.push(part);
    }
    part.end = Math.max(part.end, sentenceEnd(characters, to));
    part.comments.push({ ...comment, from: from - part.start, to: to - part.start });
  }
  const rest = parts.at(-1)?.end ?? 0;
  if (rest < characters.length) parts.push({ start: rest, end: characters.length, comments: [] });
  parts.at(-1)?.comments.push(...comments.filter(({ to }) => to === null));
  return parts.map((part) => ({
    text: characters.slice(part.start, part.end).join('').trimEnd(),
    comments: part.comments,
  }));
}
