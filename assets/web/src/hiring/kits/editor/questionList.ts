// Reads typed or pasted questions: one on each line, or a list with numbers, bullets, headings,
// wrapped lines and nested follow-ups. Of two headings in a row, the first is the title.

export interface ListedQuestion {
  text: string;
  // Empty above the first heading.
  heading: string;
  probes: string[];
}

interface Line {
  text: string;
  indent: number;
  // Empty if the line is no list item.
  marker: string;
  isMarkedHeading: boolean;
  followsGap: boolean;
}

// U+F0B7 and an "o" before a tab are the bullets of Word.
const BULLET = /[•◦▪●·・①-⑳\uf0b7]|[-*+–—](?=\s)|o(?=\t)|\(?[a-z][.)](?=\s)/u;
const NUMBER =
  /(?:Q|(?:Question|Frage|Pregunta) |[(（])?\p{Nd}{1,3}(?:(?:\.-|[°º]\)?| ?:|[.)、．）])(?!\d)|-(?= )|(?=\t))/u;
const MARKER = new RegExp(`^(?:${BULLET.source}|${NUMBER.source})`, 'u');
const SENTENCE_END = /[.?!？。！؟।](?:["“”’)]| ?»)?$/;
// German, French and Spanish requests, by their polite verb form.
const POLITE_REQUEST =
  /^(?:\p{L}+n Sie\b|\p{L}+ez[ -]|¿|(?:Hábl|Cuént)e(?:me|nos) |Describa |Explique )/u;
const REQUEST =
  /^(?:tell|describe|explain|give|walk|talk|what|why|how|when|where|who|which|do|are|can|have)\b/i;
// A longer line is a question without its question mark.
const HEADING_WORDS_MAX = 5;

export function readQuestions(pasted: string): ListedQuestion[] {
  const lines = linesOf(pasted);
  const questions: ListedQuestion[] = [];
  let heading = '';
  let open: { question: ListedQuestion; line: Line } | null = null;
  for (const [index, line] of lines.entries()) {
    const next = lines[index + 1];
    if (open && continues(line, open.line, lines[index - 1])) {
      const { probes } = open.question;
      if (probes.length > 0) probes.push(`${probes.pop()} ${line.text}`);
      else open.question.text += ` ${line.text}`;
    } else if (open && isNested(line, open.line)) {
      open.question.probes.push(line.text);
    } else if (next && isHeading(line, next)) {
      heading = line.text.replace(/ ?[:：]$/, '');
      open = null;
    } else {
      open = { question: { text: line.text, heading, probes: [] }, line };
      questions.push(open.question);
    }
  }
  return questions;
}

function linesOf(pasted: string): Line[] {
  const rows = pasted.replaceAll('\u00a0', ' ').split(/\r\n|[\r\n\u2028]/);
  const hasWord = (row = ''): boolean => /[\p{L}\p{N}]/u.test(row);
  return rows.flatMap((row, index) => {
    const plain = row
      .trim()
      .replace(/^#+\s+/, '')
      .replace(/\*\*([^*]+)\*\*/g, '$1');
    const marker = MARKER.exec(plain)?.[0] ?? '';
    const text = plain.slice(marker.length).trim();
    if (!hasWord(text)) return [];
    const indent = row.replaceAll('\t', '    ').search(/\S/);
    const isMarkedHeading = /^(?:#+\s|\*\*[^*]+\*\*:?$)/.test(row.trim());
    return [{ text, indent, marker, isMarkedHeading, followsGap: !hasWord(rows[index - 1]) }];
  });
}

function continues(line: Line, first: Line, previous = first): boolean {
  if (line.marker || line.isMarkedHeading || line.followsGap) return false;
  if (line.indent > first.indent) return true;
  const isLowerCase = /^\p{Ll}/u.test(line.text);
  if (first.marker) return isLowerCase || SENTENCE_END.test(line.text);
  return isLowerCase && !SENTENCE_END.test(previous.text);
}

function isNested(line: Line, parent: Line): boolean {
  const isUnderNumber = /\d/.test(parent.marker) && !/\d/.test(line.marker) && !line.followsGap;
  // Numbers that are aligned on the right differ by one space.
  return line.marker !== '' && (line.indent > parent.indent + 1 || isUnderNumber);
}

function isHeading(line: Line, next: Line): boolean {
  if (SENTENCE_END.test(line.text)) return false;
  if (line.isMarkedHeading) return true;
  if (isRequest(line) || line.text.split(/\s+/).length > HEADING_WORDS_MAX) return false;
  if (line.marker) return isNested(next, line);
  if (line.text.endsWith(':') || next.marker || next.followsGap || next.isMarkedHeading)
    return true;
  return !continues(next, line) && (SENTENCE_END.test(next.text) || isRequest(next));
}

function isRequest({ text }: Line): boolean {
  return REQUEST.test(text) || POLITE_REQUEST.test(text);
}
