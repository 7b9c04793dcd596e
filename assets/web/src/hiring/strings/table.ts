// Text of the Candidates page, answer filters, and adding candidates to another position.
import { count, someNames, who, whoWas } from '../../shared/strings/board.ts';

export const directoryText = {
  allPositions: 'All positions',
  closed: (title: string): string => `${title} (closed)`,
  found: (n: number, hasMore: boolean): string => (hasMore ? `More than ${count(n)}` : count(n)),
  emptyAbout: 'Publish an application page, or drop a folder of CVs on a position.',
  toPositions: 'Go to positions',
  writeAbout: (position: string): string => `Write an email about ${position}`,
};

export const filterText = {
  menu: 'Filter by answer',
  min: 'At least',
  max: 'At most',
  notNumber: 'Enter a number in digits, such as 31000.',
  reversed: 'The first number must not be larger than the second.',
  anyOf: (options: readonly string[]): string =>
    new Intl.ListFormat('en', { type: 'disjunction' }).format(options),
  range: (min: string, max: string): string => {
    if (min && max) return `${min} to ${max}`;
    return min ? `${min} or more` : `Up to ${max}`;
  },
  remove: (question: string): string => `Remove filter: ${question}`,
};

export const copyText = {
  title: (names: readonly string[]): string => `Add ${who(names)} to a position`,
  position: 'Position',
  choose: 'Choose a position',
  about: 'The CV and contact details are copied. Answers, comments and scorecards are not.',
  agreed: (names: readonly string[]): string =>
    `${someNames(names)} agreed to be considered for it`,
  agreedAbout: 'Ask first: their details were collected for one position only.',
  notAgreed: 'Tick the box once they have agreed.',
  action: 'Add',
  none: 'There is no other open position. Create one first.',
  done: (names: readonly string[], added: number, position: string): string => {
    if (added === names.length) return `${whoWas(names)} added to ${position}.`;
    if (added === 0) return `${whoWas(names)} already in ${position}.`;
    return `Added ${count(added)} to ${position}, which already had the rest.`;
  },
};
