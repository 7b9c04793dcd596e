// Screen text for the Practise page and the list of practices.
import type { PracticeStyle } from '../api/start.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;
const ownShare = (claimed: number): string => (claimed > 0 ? ` (${claimed} self-assessed)` : '');

export const startText = {
  title: 'Practise',
  private:
    'Practice is private. No one else can see it, not even admins, unless you share a report.',
  privateInGroup:
    'Practice is private, even from coaches and admins, unless you hand it in or share a report.',
  more: 'More ways to practise',
  editKits: 'Edit kits',
  starting: 'Starting…',

  style: 'Style',
  styles: { coached: 'Coached', mock: 'Mock interview' } satisfies Record<PracticeStyle, string>,
  styleAbout: {
    coached: 'Coached: advice after each answer.',
    mock: 'Mock interview: timed and spoken aloud, with all advice at the end.',
  } satisfies Record<PracticeStyle, string>,
  english: 'Feedback is for answers in English.',

  roles: 'Or choose a role',
  search: 'Search roles',
  kitSize: (questions: number, minutes: number): string =>
    `${many(questions, 'question', 'questions')} · ${minutes} min`,
  all: 'All roles',
  fewer: 'Fewer roles',
  kits: (count: number): string => many(count, 'kit', 'kits'),
  noMatch: (search: string): string =>
    `No role matches “${search}”. Paste the job ad above, or start with one of these.`,

  recent: 'Recent',
  allPractices: 'All practices',
  columns: ['Practice', 'Style', 'Result', 'Date'],
  keyPoints: (confirmed: number, points: number, claimed: number): string =>
    `${confirmed} of ${many(points, 'key point', 'key points')}${ownShare(claimed)}`,
  answered: (count: number): string =>
    count === 0 ? 'No answers' : many(count, 'answer', 'answers'),
  resume: 'Resume',
  actions: 'Actions',
  actionsOf: (title: string): string => `Actions for ${title}`,
  deletePractice: 'Delete practice',

  upcoming: 'Your upcoming interviews',
  past: 'Your past interviews',
  interviewColumns: ['Interview', 'Date', 'Next step'],

  coach: 'Practise your weakest areas',
  coachTitle: 'Your weakest areas',
  own: 'Your own questions',
  ownLabel: 'Questions, one per line',
  ownAbout: 'They are saved under Questions, with your answers.',
  ownNeeded: 'Enter at least one question.',
  ownTooMany: (max: number): string => `Enter at most ${max} questions.`,
  ownStart: 'Start practice',

  hints: 'Live hints',
  hintsLabel: 'When live hints are on, show them',
  hintLevels: [
    { value: 1, label: 'Only when an answer goes off track' },
    { value: 2, label: 'Now and then' },
    { value: 3, label: 'Early and often' },
  ] as const,
  save: 'Save',
  hintsSaved: 'Live hints saved.',
};
