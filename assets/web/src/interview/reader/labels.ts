// Short forms of questions and names, for places with little room.

// Many English questions start alike, and these words would fill a row of the outline.
const REQUEST = 'tell (me|us) about|describe|(walk|talk) me through|give (me )?an example of';
// Only before a noun phrase: a clause such as "You stopped work" reads as a fact about the reader.
const OPENING = new RegExp(`^(${REQUEST}) (?=an? |the )`, 'i');

export function shortTitle(question: string): string {
  const rest = question.replace(OPENING, '');
  if (rest === question) return question;
  const sentence = rest.replace(/^(a time) when (?=you )/i, '$1 ').replace(/\.(?: [A-Z].*)?$/s, '');
  return sentence.charAt(0).toUpperCase() + sentence.slice(1);
}

// A name that starts with a title, an initial or "Surname," stays whole.
export function shortName(name: string): string {
  return /^\p{L}{4,}(?= )/u.exec(name)?.[0] ?? name;
}
