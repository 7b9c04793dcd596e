// The words of common questions that the interviewer can explain.

// Each matches a whole term, so "lead time" is not leadership.
const TERMS = {
  conflict: 'conflicts?|disagree\\w*',
  weakness: 'weakness(es)?|weak (point|spot)s?',
  strength: 'strengths?',
  leadership: 'leadership|leader|leading|led|lead(ing)? a team',
  initiative: '(take |took |taking )?(the )?initiative|(go |going |went )?above and beyond',
  failure: 'fail(ed|ing|ures?)?|mistakes?',
  challenge: 'challeng(es?|ing)|difficult situation|demanding',
  achievement: '(achieve|accomplish)(ments?)?',
  pressure: '(under )?pressure|stress(ful)?',
  prioritise: 'prioriti[sz]\\w+',
  stakeholder: 'stakeholders?',
  criticism: 'criticism|feedback',
};
export type Term = keyof typeof TERMS;

const NAMED = [
  /\b(?:mean(?: exactly)? (?:by|with|when you say)|meant by|counts as) (.+)/,
  /\bwhat (?:does )?(.+) means?\b/,
  /\b(?:define|explain|clarify) (.+)/,
];
const AROUND =
  /^((the (word|term)|an?|the|my|your|biggest|greatest) )+|( (here|exactly|please|in this \w+))+$/g;

const plain = (text: string): string => (text.toLowerCase().match(/\p{L}+/gu) ?? []).join(' ');

// The term that a question back asks about, if the interviewer's question has used it.
export function termAskedAbout(questionBack: string, asked: string): Term | undefined {
  const named = NAMED.map((pattern) => pattern.exec(plain(questionBack))?.[1]).find(Boolean);
  const words = named?.replace(AROUND, '') ?? '';

  return (Object.keys(TERMS) as Term[]).find(
    (term) =>
      new RegExp(`^(${TERMS[term]})$`).test(words) &&
      new RegExp(`\\b(${TERMS[term]})\\b`).test(plain(asked)),
  );
}
