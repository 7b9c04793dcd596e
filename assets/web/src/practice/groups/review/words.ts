// Finds words and selections in an answer. Offsets are code points, as on the server.

export interface Span {
  from: number;
  to: number;
}

export interface Word extends Span {
  text: string;
  endsSentence: boolean;
}

const lengthOf = (text: string): number => Array.from(text).length;

export function wordsOf(answer: string): Word[] {
  let to = 0;
  return [...answer.matchAll(/(\s*)(\S+)/gu)].map(([, space = '', text = '']) => {
    const from = to + lengthOf(space);
    to = from + lengthOf(text);
    return { from, to, text, endsSentence: /[.!?…]["'”’)]*$/u.test(text) };
  });
}

// The part of the selection that is inside the element, widened to whole words.
export function selectedIn(element: Element): Span | null {
  const selection = getSelection();
  if (!selection || selection.isCollapsed || !element.contains(selection.anchorNode)) return null;
  const offsetOf = (node: Node, offset: number): number => {
    const before = document.createRange();
    before.selectNodeContents(element);
    before.setEnd(node, offset);
    return lengthOf(before.toString());
  };
  const range = selection.getRangeAt(0);
  const start = offsetOf(range.startContainer, range.startOffset);
  const end = offsetOf(range.endContainer, range.endOffset);
  const words = wordsOf(element.textContent).filter(({ from, to }) => to > start && from < end);
  const [first, last] = [words[0], words.at(-1)];
  return first && last ? { from: first.from, to: last.to } : null;
}
