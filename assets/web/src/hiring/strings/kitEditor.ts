// The text of the kit editor, its library, and the way from a job ad to a position.
const questions = (n: number): string => `${n} ${n === 1 ? 'question' : 'questions'}`;

export const editorText = {
  size: (n: number, minutes: number): string =>
    n === 0 ? 'No questions yet' : `${questions(n)} · about ${minutes} min`,
  drafted: 'Draft for a new position',
  draft: 'Draft',
  rename: 'Rename',
  details: 'Title and settings',
  general: 'General',
  unassigned: 'Without a competency',
  noQuestions: 'No questions yet. Interviewers still rate it.',
  levels: {
    standard: 'Standard rating levels',
    library: 'Rating levels from the library',
    own: 'Rating levels',
    edit: 'Edit',
    useStandard: 'Use the standard levels',
  },
  // The server gives an imported list the same ones.
  standardLevels: [
    'Gives no relevant example, or one that raises concerns.',
    'Answers in general terms, and their own part is unclear.',
    'Gives a relevant example and explains what they did.',
    'Handles a difficult case well, with reasons and a clear result.',
    'Also shows a lasting improvement, or helps others to do the same.',
  ],
  done: 'Done',
  actionOn: (action: string, name: string): string => `${action}: ${name}`,
  reorder: 'Drag, or move with the arrow keys',
  moved: (at: number, of: number, competency: string): string =>
    `Now ${at} of ${of} in ${competency}.`,
  swap: 'Swap',
  swapped: (name: string): string => `Swapped for “${name}”`,
  removeCompetency: 'Remove competency',
  removed: (name: string, n: number): string =>
    `Removed “${name}”${n > 0 ? ` and its ${questions(n)}` : ''}`,
  type: 'Type a question, or paste a list',
  addTo: 'Add to',
  add: (n: number): string => (n > 1 ? `Add ${questions(n)}` : 'Add question'),
  added: (n: number, competency: string): string =>
    `Added ${questions(n)}${competency && ` to ${competency}`}`,
  tooMany: (max: number): string => `A kit has at most ${max} questions. Remove some first.`,
  tooManyCompetencies: (max: number): string =>
    `A kit has at most ${max} competencies. Remove one first.`,
};

export const libraryText = {
  title: 'Add from the library',
  search: 'Search all questions',
  uncovered: (line: string): string => `Not covered yet: “${line}”`,
  suggested: 'Suggested for this job',
  add: 'Add',
  use: 'Use',
  inKit: 'In the kit',
  replacing: (name: string): string => `Choose a question to replace “${name}”`,
  points: (n: number): string => `${n} key ${n === 1 ? 'point' : 'points'}`,
  found: (shown: number, total: number): string => {
    if (total === 0) return 'No questions found. Try another word, or type your own question.';
    return shown < total
      ? `The best ${shown} of ${total}. Add a word to find others.`
      : questions(total);
  },
};

export const openingText = {
  ad: 'Job ad',
  adExample: 'Paste the ad. It is used to draft the questions, and for the application page.',
  newKit: 'Draft a new kit for this job',
  submit: 'Draft the kit',
  unmatched:
    'No line of the ad matched a library question, so this draft follows the job title. ' +
    'Matching needs an ad in English that lists duties or requirements.',
  title: (name: string): string => `Publish the position “${name}”?`,
  screen: 'Phone screen',
  round: (title: string, minutes: number): string => `${title}, ${minutes} min`,
  later: 'You can change the rounds later, under Position settings.',
  page: 'Publish the application page',
  pageAbout: 'Anyone can then read the ad and apply.',
  publish: 'Publish position',
  created: 'The position was created.',
  published: 'The position and its application page are published.',
  needsEmail:
    'The position was created. You can publish its application page once an admin has set up email.',
};
