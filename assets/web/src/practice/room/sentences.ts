// Cuts a text into the pieces that the server speaks, so that the first can sound while the next is
// made, and a prepared question is found again after another opening.

// The server takes 600 bytes, and a character has up to three.
const CHARACTERS_MAX = 200;
// Their full stop does not end a sentence: titles, initials and "e.g.".
const ABBREVIATION = /(\b(Dr|Mr|Mr?s|Prof|[SJ]r|St|Asst|Assoc|Inc|Ltd|Co|vs|[A-Z])|\.\w)\.$/;

export function sentencesOf(text: string): string[] {
  const sentences: string[] = [];
  let open = '';
  const words = text.match(/\S+/g) ?? [];
  for (const [at, word] of words.entries()) {
    open = open ? `${open} ${word}` : word;
    const hasEnd = /[.?!]["”’)]?$/.test(word) && !ABBREVIATION.test(word);
    if (hasEnd && /^["“‘(¿¡]?[\p{Lu}\p{Lo}]/u.test(words[at + 1] ?? '')) {
      sentences.push(open);
      open = '';
    }
  }
  return [...sentences, open].flatMap(shortened).filter((piece) => /[\p{L}\p{N}]/u.test(piece));
}

// Cuts after a clause if it can, or else after a word.
function shortened(sentence: string): string[] {
  const pieces: string[] = [];
  let rest = sentence;
  while (rest.length > CHARACTERS_MAX) {
    const head = rest.slice(0, CHARACTERS_MAX);
    const [piece = ''] =
      /^.+[,;:.?!] /.exec(head) ?? /^.+ /.exec(head) ?? /^.{1,100}/u.exec(head) ?? [];
    pieces.push(piece.trim());
    rest = rest.slice(piece.length);
  }
  return [...pieces, rest];
}
