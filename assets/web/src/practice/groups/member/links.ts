// Finds the web addresses in plain text. A link always shows the address that it opens.

export interface Piece {
  text: string;
  href?: string;
}

// Invisible characters end an address, because they can make it read as another.
const ADDRESS = /(^|[^\w@./-])((?:https?:\/\/|www\.)[^\s<>"“”«»\p{C}]+)/iu;
const PUNCTUATION = ".,;:!?…'’*";
const OPENING: Record<string, string> = { ')': '(', ']': '[' };
// Anything longer stays text.
const ADDRESS_MAX = 2000;

// An address without a scheme gets that of the page at `base`.
export function withLinks(text: string, base: string): Piece[] {
  const parts = text.split(ADDRESS);
  const pieces = parts.flatMap((part, index) =>
    index % 3 === 2 ? link(part, base) : [{ text: part }],
  );
  return pieces.filter((piece) => piece.text);
}

function link(found: string, base: string): Piece[] {
  if (found.length > ADDRESS_MAX) return [{ text: found }];

  let text = found;
  while (endsInPunctuation(text)) text = text.slice(0, -1);

  try {
    const { href, username, password } = /^www\./i.test(text)
      ? new URL(`//${text}`, base)
      : new URL(text);
    if (username || password) return [{ text: found }];
    return [{ text, href }, { text: found.slice(text.length) }];
  } catch {
    return [{ text: found }];
  }
}

// A closing bracket belongs to the address only if it opens there too.
function endsInPunctuation(text: string): boolean {
  const last = text.slice(-1);
  const opening = OPENING[last];
  if (opening) return text.split(last).length > text.split(opening).length;
  return last !== '' && PUNCTUATION.includes(last);
}
