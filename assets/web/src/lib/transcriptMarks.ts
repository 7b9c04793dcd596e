// The marks in a transcript: `[?]` after a doubtful word, and `[inaudible]` for missing ones.

// Text of the same length in which a segmenter takes each mark for part of a word.
export function maskMarks(text: string): string {
  return text.replaceAll('[?]', '___').replaceAll('[inaudible]', 'Inaudible__');
}
