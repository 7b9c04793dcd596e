// Screen text for the Today page and for requests for adjustments.
import type { Vacancy } from '../api/staffing.ts';
import type { Alert, InterviewTask, WaitingGroup } from '../api/today.ts';

const LIST = new Intl.ListFormat('en', { type: 'conjunction' });
const candidates = (n: string): string => (n === '1' ? '1 candidate' : `${n} candidates`);

export const todayText = {
  title: 'Today',
  sections: {
    soon: 'Up next',
    urgent: 'Urgent',
    candidates: 'Candidates',
    interviews: 'Scorecards and decisions',
    upcoming: 'Upcoming interviews',
    past: 'Past interviews',
  },
  empty: 'You’re all caught up',
  emptyForManagers: 'New applicants, requests and decisions in your positions appear here.',
  emptyForInterviewers: 'Your interviews and scorecards appear here.',
  toBackups: 'Open Backups',
  toSystemStatus: 'Open System status',
  toPositions: 'Go to positions',
  toHours: 'Set your interview hours',
  outdated: 'This list could not be updated, so it may be out of date.',
  more: 'Show more',
  evenMore: 'There are more tasks. They appear as you complete these.',
  named: (action: string, subject: string): string => `${action}: ${subject}`,
  snooze: 'Snooze until tomorrow',
  snoozed: 'Snoozed until tomorrow.',
  unsnooze: (n: number): string => `Show ${n} snoozed ${n === 1 ? 'task' : 'tasks'}`,

  alerts: {
    adjustment: (name) => `${name} requested an adjustment`,
    bounce: (name) => `An email to ${name} was not delivered`,
    changed: (name) => `Tell ${name} that their interview has changed`,
    cancelled: (name) => `Tell ${name} that their interview is cancelled`,
    no_time: (name) => `None of the times works for ${name}`,
    withdrawal: (name) => `${name} withdrew`,
    calendar: () => 'Your calendar cannot be read',
    hours: () => 'Candidates cannot book you yet',
    message: (name) => `${name} sent a message`,
    unstaffed: (name) => `${name} cannot book: no interviewer is left`,
  } satisfies Record<Alert['kind'], (name: string) => string>,
  andOthers: (name: string, n: number): string =>
    `${name} and ${n >= 100 ? 'at least ' : ''}${n} more`,
  addInterviewer: 'Add an interviewer',
  vacancies: {
    declined: (name) => `${name} declined`,
    disabled: (name) => `${name}’s account is disabled`,
    ineligible: (name) => `${name} can no longer interview`,
    erased: () => 'An interviewer’s account was erased',
  } satisfies Record<Vacancy['reason'], (name: string) => string>,
  closing: (n: string): string => `${candidates(n)} still active in a closed position`,
  tellCandidates: 'Tell candidates',
  notTold: (n: string): string => `Tell ${n} rejected ${n === '1' ? 'candidate' : 'candidates'}`,
  writeEmail: 'Write email',
  mention: (colleague: string, name: string): string => `${colleague} asked you about ${name}`,
  calendarAbout: 'After a day, candidates are offered no times with you',
  hoursAbout: 'A booking link needs your weekly hours',
  askAdmin: 'Ask an admin to check the address',
  checkCalendar: 'Check calendar',
  reply: 'Reply',
  setHours: 'Set hours',
  checkAddress: 'Check address',
  offerTimes: 'Offer other times',
  openCandidate: 'Open candidate',
  reschedule: 'Reschedule',
  dismiss: 'Dismiss',
  dismissed: 'Task dismissed.',
  changed: 'This has changed since you opened it. Please read it again.',

  adjustment: {
    states: { requested: 'Adjustment requested', arranged: 'Adjustment arranged' },
    mark: 'Mark as arranged',
    marked: 'Marked as arranged.',
    extended: (when: string, planned: number, minutes: number): string =>
      `${when}: extended from ${planned} to ${minutes} minutes`,
    length: (when: string, minutes: number): string => `${when}: ${minutes} minutes`,
    overlap: (people: readonly string[]): string =>
      `The extra time overlaps another interview of ${LIST.format(people)}.`,
  },

  bounce: {
    title: (name: string): string => `Email address of ${name}`,
    email: 'Email',
    reply: 'Why it failed',
    save: 'Save address',
    next: 'Continue',
    same: 'This is the address that failed. Correct it, or contact them in another way.',
    locked: 'Only an admin can change the address of this account.',
    saved: 'Address saved. Upcoming invitations are sent to it.',
  },

  stages: {
    new: (n) => (n === '1' ? '1 new applicant' : `${n} new applicants`),
    to_schedule: (n) => `${candidates(n)} to schedule`,
    passed: (n) => `${candidates(n)} passed all rounds`,
    choosing_time: (n) => `${candidates(n)} ${n === '1' ? 'has' : 'have'} not chosen a time`,
    offer: (n) => `${n} ${n === '1' ? 'offer' : 'offers'} without an answer`,
    on_hold: (n) => `${candidates(n)} still on hold`,
    no_show: (n) => `${candidates(n)} missed an interview`,
  } as Partial<Record<WaitingGroup['stage'], (count: string) => string>>,
  stageActions: {
    new: 'Review applicants',
    to_schedule: 'Schedule',
    choosing_time: 'Follow up',
    offer: 'Follow up',
  } as Partial<Record<WaitingGroup['stage'], string>>,
  review: 'Review',
  over: (count: string): string => `Over ${count}`,
  people: (names: readonly string[], hasOthers = false): string =>
    LIST.format(hasOthers && names.length > 0 ? [...names, 'others'] : names),
  waiting: 'Waiting for',

  tasks: {
    interview: () => '',
    card: () => 'Your scorecard is due',
    cards_missing: (people) => `Waiting for scorecards from ${people}`,
    decision: () => 'Ready for a decision',
    contest: () => 'Reported a mistake in the transcript',
    replace_interviewer: (people) => people,
  } satisfies Record<InterviewTask['kind'], (people: string) => string>,
  actions: {
    interview: 'Open interview',
    card: 'Complete your scorecard',
    cards_missing: 'View scorecards',
    decision: 'Decide',
    contest: 'Review correction',
    replace_interviewer: 'Replace interviewer',
  } satisfies Record<InterviewTask['kind'], string>,
  minutes: (n: number): string => `${n} min`,
  untimed: 'No date set',
  noPast: 'You have no past interviews.',
  open: 'Open',
  debrief: 'Debrief',
};
