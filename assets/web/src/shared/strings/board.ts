// Text of the positions list, a position's candidates and the actions on them.
import type { Stage, Status } from '../api/pipeline.ts';
import { whole } from '../../formats.ts';

export const many = (n: number, one: string, more: string): string =>
  `${whole(n)} ${n === 1 ? one : more}`;
export const count = (n: number): string => many(n, 'candidate', 'candidates');
// One candidate's name, or how many they are.
export const who = (names: readonly string[]): string =>
  names.length === 1 ? (names[0] ?? '') : count(names.length);
export const whoWas = (names: readonly string[]): string =>
  `${who(names)} ${names.length === 1 ? 'was' : 'were'}`;

// More names would push a dialog's fields out of view.
const NAMES_MAX = 10;
export function someNames(names: readonly string[]): string {
  const rest = names.length > NAMES_MAX ? [many(names.length - NAMES_MAX, 'other', 'others')] : [];
  return new Intl.ListFormat('en').format([...names.slice(0, NAMES_MAX), ...rest]);
}

const MARKS: Record<Status, string> = {
  new: 'new',
  hired: 'hired',
  offer_declined: 'having declined the offer',
  rejected: 'rejected',
  withdrawn: 'withdrawn',
  no_show: 'no-show',
};

export const boardText = {
  positions: {
    views: 'Open or closed positions',
    menu: 'More about positions',
    careersPage: 'Careers page and logo',
    templates: 'Email templates',
    calendar: 'Your calendar link',
    restricted: 'Restricted',
    open: 'Open',
    closed: 'Closed',
    columns: ['Position', 'Needs attention', 'Active', 'Opened'],
    closedColumns: ['Position', 'Result', 'Candidates', 'Closed'],
    emptyAbout: 'A position holds its candidates, their interviews and your decisions.',
    noneClosed: 'No closed positions.',
    stages: {
      new: (n: number): string => `${whole(n)} new`,
      to_schedule: (n: number): string => `${whole(n)} to schedule`,
      awaiting_decision: (n: number): string => `${whole(n)} to decide`,
      hired: (n: number): string => `${whole(n)} hired`,
    } satisfies Partial<Record<Stage, unknown>>,
    scorecards: (n: number): string => many(n, 'scorecard due', 'scorecards due'),
    count,
  },

  position: {
    menu: 'Position actions',
    settings: 'Position settings',
    back: 'Back to candidates',
    applicationPage: 'Application page',
    review: 'Review applicants',
    tell: (n: number): string => `Tell ${count(n)}`,
    uploadCvs: 'Upload CVs',
    exportAs: { xlsx: 'Export to Excel', csv: 'Export to CSV' },
    close: 'Close position',
    reopen: 'Reopen position',
    reopened: (title: string): string => `${title} is open again.`,
    chooseInterviewers: 'Choose interviewers',
    drop: 'Drop CVs or a spreadsheet to add candidates',
    dropAbout: 'You see a preview before anything is added.',
  },

  list: {
    title: 'Candidates',
    views: 'Views',
    active: 'Active',
    archived: 'Archived',
    all: 'All',
    notTold: 'Not told',
    kept: 'Keep in mind',
    // "Round 2 0" would read as one number.
    tab: (title: string, n: number): string =>
      /\d$/.test(title) ? `${title} (${whole(n)})` : `${title} ${whole(n)}`,
    search: 'Search names, CVs and answers',
    searchAbout:
      'Every word must be in the name, email address, CV or answers. Scanned CVs are not searched.',
    searchShort: 'Search',
    byStage: 'Filter by status',
    anyStage: 'Any status',
    option: (stage: string, n: number): string => `${stage} (${whole(n)})`,
    found: (n: number): string => `${count(n)} in this list`,
    columns: {
      name: 'Name',
      stage: 'Status',
      interview: 'Interview',
      waiting: 'Waiting',
      added: 'Added',
    },
    round: 'Round',
    position: 'Position',
    beforeInterview: 'Before interview',
    removedRound: 'Removed round',
    justNow: 'Just now',
    bounced: 'Email not delivered',
    emptyTitle: 'No candidates yet',
    emptyAbout: 'Publish an application page, add people by name, or drop a folder of CVs here.',
    share: 'The application page is public. Share its link, and applicants appear here.',
    addQuestions: 'Add screening questions',
    publish: 'Set up the application page',
    noMatch: 'No candidates match these filters.',
    noneIn: {
      active: 'No active candidates.',
      archived: 'No archived candidates.',
      new: 'No new applicants.',
      not_told: 'Every rejected candidate has been told.',
      kept: 'Choose “Keep in mind” on a runner-up to find them here later.',
    },
    clearFilters: 'Clear filters',
    showAll: 'Show all candidates',
    pages: 'Pages of candidates',
    range: (first: number, last: number, total: number): string =>
      `${whole(first)} to ${whole(last)} of ${whole(total)}`,
    previous: 'Previous',
    next: 'Next',
  },

  bulk: {
    label: 'Selected candidates',
    menu: 'More bulk actions',
    select: (name: string): string => `Select ${name}`,
    selectPage: 'Select all on this page',
    selectAll: (n: number): string => `Select all ${whole(n)}`,
    selectMatches: 'Select all matches',
    selected: (n: number, most: number): string =>
      `${whole(n)} selected${n < most ? '' : ' (the limit)'}`,
    some: (action: string, n: number, of: number): string =>
      n < of ? `${action} (${n} of ${of})` : action,
    export: 'Export selected',
    exportLimit: (most: number): string =>
      `Select up to ${most} candidates, or export the whole list from the menu beside the title.`,
    scheduleLimit: (most: number): string => `Select up to ${most} candidates to schedule at once.`,
    clear: 'Clear selection',
  },

  opinions: {
    yes: (names: readonly string[]): string => `${someNames(names)} said yes`,
    no: (names: readonly string[]): string => `${someNames(names)} said no`,
    asked: (names: readonly string[]): string => `Asked ${someNames(names)}`,
    waiting: 'Asked',
    short: (names: readonly string[]): string =>
      names.length > 1 ? whole(names.length) : (names[0]?.split(' ')[0] ?? ''),
  },

  marked: {
    told: (names: readonly string[]): string => `${whoWas(names)} marked as told.`,
    keep: (names: readonly string[]): string => `${whoWas(names)} added to Keep in mind.`,
    unkeep: (names: readonly string[]): string => `${whoWas(names)} removed from Keep in mind.`,
  },

  panel: {
    previous: 'Previous candidate',
    next: 'Next candidate',
    close: 'Close candidate',
    select: 'Select the open candidate',
    withKey: (action: string, key: string): string => `${action} (${key})`,
  },

  actions: {
    label: 'Actions',
    menu: 'More actions',
    names: {
      book: 'Send booking link',
      shortlist: 'Shortlist',
      schedule: 'Schedule interview',
      log: 'Log a past interview',
      move: 'Move to round',
      skip: 'Skip round',
      email: 'Email the decision',
      write: 'Write an email',
      told: 'Mark as told',
      keep: 'Keep in mind',
      unkeep: 'Remove from Keep in mind',
      copy: 'Add to a position',
      hired: 'Mark as hired',
      offer_declined: 'Mark offer as declined',
      reinstate: 'Reinstate',
      no_show: 'Mark as no-show',
      withdrawn: 'Mark as withdrawn',
      rejected: 'Reject',
    },
    reschedule: 'Reschedule or cancel',
    ofRound: (action: string, round: string, when: string): string =>
      `${action}: ${round}, ${when}`,
    room: 'Open interview',
    debrief: 'Open debrief',
  },

  status: {
    title: (status: Status, names: readonly string[]): string =>
      status === 'rejected' ? `Reject ${who(names)}?` : `Mark ${who(names)} as ${MARKS[status]}?`,
    confirm: (status: Status, names: readonly string[]): string =>
      status === 'rejected' ? `Reject ${who(names)}` : `Mark ${who(names)} as ${MARKS[status]}`,
    andEmail: 'Reject and write email',
    reason: 'Reason',
    reasonAbout: 'The hiring team sees it. It is also in the candidate’s own data export.',
    cancels: (n: number): string =>
      `${many(n, 'interview', 'interviews')} will be cancelled. Reinstating a candidate does ` +
      'not restore an interview.',
    notCancelledTitle: 'An interview is still scheduled',
    notCancelled: (name: string, raters: readonly string[]): string =>
      `The next interview with ${name} is not cancelled yet, because that would reveal the ` +
      `decision to ${new Intl.ListFormat('en').format(raters)}. It is cancelled as soon as their ` +
      'scorecard is in, or you can cancel it yourself.',
    openAppointment: 'Open appointment',
    done: (status: Status, names: readonly string[]): string =>
      `${whoWas(names)} ${status === 'rejected' ? '' : 'marked as '}${MARKS[status]}.`,
    shortlisted: (names: readonly string[]): string => `${whoWas(names)} shortlisted.`,
    reinstated: (names: readonly string[]): string => `${whoWas(names)} reinstated.`,
    stale: (names: readonly string[]): string =>
      `The status of ${who(names)} has changed in the meantime, so nothing was saved. Check the ` +
      'new status and try again.',
    failed: 'The status was not changed',
  },

  compare: { evidence: 'Show evidence' },

  adding: { how: 'How to add them', one: 'One person', list: 'A list', cvs: 'Upload CVs instead' },
};
