// Whether a question already quotes the line of the ad or the CV that it was chosen for.

// A shorter quote is a name or a term, and not the line.
const QUOTE_WORDS_MIN = 3;

const wordsOf = (text: string): string[] => text.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? [];

function contains(words: string[], part: string[]): boolean {
  return part.length > 0 && ` ${words.join(' ')} `.includes(` ${part.join(' ')} `);
}

// A question may change the case and the punctuation of a line, and quote only part of a long one.
export function quotesLine(question: string, line: string): boolean {
  const quotes = (question.match(/“[^”]+”|"[^"]+"/gu) ?? []).map(wordsOf);
  const isPart = (quote: string[]) =>
    quote.length >= QUOTE_WORDS_MIN && contains(wordsOf(line), quote);

  return contains(wordsOf(question), wordsOf(line)) || quotes.some(isPart);
}
