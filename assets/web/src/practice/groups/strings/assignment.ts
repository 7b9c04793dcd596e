// Screen text for setting an assignment, and for its roster.
import { date, dateTime, whole } from '../../../formats.ts';
import type { Assignment } from '../api.ts';
import { counted } from './group.ts';

const DUE = new Intl.DateTimeFormat(undefined, { weekday: 'long', day: 'numeric', month: 'long' });
const dueDay = (time: string): string =>
  new Date(time).getFullYear() === new Date().getFullYear()
    ? DUE.format(new Date(time))
    : date(time);
const due = ({ due_at }: Assignment): string => (due_at ? `due ${dueDay(due_at)}` : 'no due date');
const progress = ({ counts }: Assignment): string =>
  `${whole(counts.handed_in)} of ${whole(counts.members)} handed in`;

export const assignmentText = {
  list: 'Assignments',
  columns: ['Assignment', 'To review', 'Due', 'Handed in'],
  due,
  progress,
  summary: (one: Assignment): string =>
    [counted(one.questions.length, 'question'), due(one), progress(one)].join(' · '),
  toReview: (count: number): string => `${whole(count)} to review`,
  none: 'No assignments yet',
  noneAbout: 'Choose a few questions. They appear at the top of each member’s Practise page.',
  add: 'New assignment',
  create: 'Set assignment',
  edit: 'Edit assignment',
  save: 'Save',
  title: 'Title',
  questions: 'Questions',
  questionsAbout: 'Type or paste one per line, in order. They cannot be changed later.',
  questionCount: (most: number): string => `Enter 1 to ${most} questions.`,
  fixed: 'The questions cannot be changed, so that everyone answers the same ones.',
  fromLibrary: 'Pick from the library',
  search: 'Search questions',
  noMatch: 'No question matches. You can type your own above.',
  fromAd: 'Find questions for a job ad',
  ad: 'Job ad',
  find: 'Find questions',
  finding: 'Reading the ad…',
  found: (count: number): string => `${counted(count, 'question')} found. Tick the ones to ask.`,
  style: 'Style',
  styles: [
    { value: 'coached', label: 'Coached' },
    { value: 'mock', label: 'Mock interview' },
  ] as const,
  styleAbout: { coached: 'Feedback after each answer.', mock: 'Feedback only at the end.' },
  note: 'Note to members',
  dueDate: 'Due date',
  dueAbout: 'The end of that day in your time zone. Late hand-ins are accepted.',
  badDue: 'Choose today or a later day.',
  more: 'More for this assignment',
  download: 'Download completion (CSV)',
  delete: 'Delete assignment',
  deleteAbout: 'It disappears from every member’s Practise page. They keep their practices.',
  deleted: 'Assignment deleted.',

  roster: 'Roster',
  views: {
    all: 'Everyone',
    to_review: 'To review',
    not_handed_in: 'Not handed in',
    handed_in: 'By question',
  },
  empty: {
    all: 'No one has joined yet.',
    to_review: 'Nothing is waiting for your review.',
    not_handed_in: 'Everyone has handed in.',
    handed_in: 'Answers appear here when members hand in.',
  },
  question: 'Question',
  name: 'Name',
  status: 'Status',
  handedIn: 'Handed in',
  states: {
    not_started: 'Not started',
    started: 'Started',
    handed_in: 'To review',
    reviewed: 'Reviewed',
  },
  late: 'late',
  round: (round: number): string => `round ${round}`,
  drafts: (count: number): string => counted(count, 'draft'),
  unanswered: 'Not answered',
  showMore: 'Show more',
  shown: (count: number, all: number): string => `${whole(count)} of ${whole(all)} shown`,
  remind: (count: number): string => `Remind ${whole(count)}`,
  remindTitle: (count: number): string => `Remind ${counted(count, 'member')}?`,
  remindAbout: (emails: boolean): string =>
    'Everyone who has not handed in sees a reminder on their Practise page. ' +
    (emails
      ? 'Those with a confirmed address also get an email.'
      : 'No email is sent, because no mail server is set up.') +
    ' You can remind them once a day.',
  sendReminder: 'Remind them',
  reminded: (emails: boolean): string =>
    emails
      ? 'Reminded on their Practise page, and by email where the address is confirmed.'
      : 'Reminded on their Practise page, without an email.',
  nextReminder: (time: string): string => `You can remind again from ${dateTime(time)}.`,
  sendAll: 'Send all drafts',
  sendAllAbout:
    'All your drafts in this assignment are sent, and their hand-ins are marked as reviewed. ' +
    'Sent comments cannot be changed.',
  sentAll: 'Your comments were sent.',
};
