// Text of a position's pipeline table, its bulk actions and its plan.
import type { Sort, Stage, Status } from '../api/pipeline.ts';

const count = (n: number): string => `${n} ${n === 1 ? 'candidate' : 'candidates'}`;
// One candidate's name, or how many they are.
const who = (names: readonly string[]): string =>
  names.length === 1 ? (names[0] ?? '') : count(names.length);

export const pipelineText = {
  sections: 'On this page',
  stages: {
    to_schedule: 'To schedule',
    scheduled: 'Scheduled',
    in_progress: 'In progress',
    awaiting_scorecards: 'Awaiting scorecards',
    awaiting_decision: 'Awaiting decision',
    passed: 'Passed all rounds',
    on_hold: 'On hold',
    offer: 'Offer',
    rejected: 'Rejected',
    withdrawn: 'Withdrawn',
    no_show: 'No-show',
  } satisfies Record<Stage, string>,
  beforeInterview: 'Before interview',
  byStage: 'Filter by stage',
  allStages: 'All',
  round: 'Round',
  allRounds: 'All rounds',
  removedRound: 'Removed round',
  columns: {
    name: 'Name',
    stage: 'Stage',
    interview: 'Interview',
    added: 'Added',
  } satisfies Record<Sort, string>,
  actions: 'Actions',
  email: 'Email the decision',
  noMatch: 'No candidates match these filters.',
  clearFilters: 'Clear filters',
  pages: 'Pages of candidates',
  range: (first: number, last: number): string => `Showing ${first} to ${last}`,
  previous: 'Previous',
  next: 'Next',
  export: 'Export',
  exportAs: { xlsx: 'Excel workbook (.xlsx)', csv: 'CSV file (.csv)' },
  exportCount: (n: number): string => `Exports ${count(n)}`,

  bulk: {
    label: 'Selected candidates',
    select: (name: string): string => `Select ${name}`,
    selectPage: 'Select all on this page',
    selected: (n: number): string => `${n} selected`,
    full: (most: number): string => `You can select up to ${most}.`,
    schedule: (n: number): string => `Schedule ${n}`,
    email: (n: number): string => `Email ${n}`,
    reject: 'Reject',
    status: 'Set status',
    export: 'Export selected',
    clear: 'Clear selection',
  },

  status: {
    legend: 'Status',
    names: {
      rejected: 'Rejected',
      withdrawn: 'Withdrawn',
      no_show: 'No-show',
    } satisfies Record<Status, string>,
    menu: {
      rejected: 'Reject',
      withdrawn: 'Mark as withdrawn',
      no_show: 'Mark as no-show',
    } satisfies Record<Status, string>,
    title: (names: readonly string[]): string => `Set status of ${who(names)}`,
    reason: 'Reason',
    reasonAbout: 'The hiring team sees it. It is also in the candidate’s own data export.',
    cancels: (n: number): string =>
      `${n === 1 ? '1 interview' : `${n} interviews`} will be cancelled. Reinstating a candidate ` +
      'does not restore an interview.',
    notCancelled: (name: string, raters: readonly string[]): string =>
      `The next interview with ${name} is not cancelled yet, because that would reveal the ` +
      `rejection to ${new Intl.ListFormat('en').format(raters)}. It is cancelled as soon as their ` +
      'scorecard is in, or you can cancel it yourself.',
    openInterview: 'Open appointment',
    reversible: 'You can reinstate a candidate at any time.',
    confirm: (status: Status, names: readonly string[]): string =>
      status === 'rejected'
        ? `Reject ${who(names)}`
        : `Mark ${who(names)} as ${status === 'no_show' ? 'no-show' : 'withdrawn'}`,
    done: (status: Status, names: readonly string[]): string =>
      `${who(names)} ${names.length === 1 ? 'was' : 'were'} ` +
      { rejected: 'rejected.', withdrawn: 'marked as withdrawn.', no_show: 'marked as no-show.' }[
        status
      ],
    reinstate: 'Reinstate',
    reinstateNamed: (name: string): string => `Reinstate ${name}`,
    reinstated: (names: readonly string[]): string =>
      `${who(names)} ${names.length === 1 ? 'is' : 'are'} back in the pipeline.`,
  },

  description: {
    title: 'Job description',
    none: 'No job description yet.',
    add: 'Add job description',
    edit: 'Edit job description',
    save: 'Save job description',
    saved: 'Job description saved.',
  },

  kits: {
    update: (title: string, used: number, newest: number): string =>
      `Version ${newest} of the kit “${title}” is available. This position uses version ${used}.`,
    about:
      'Interviews that are already scheduled keep their version. Candidates who were rated ' +
      'with different versions in one round cannot be compared side by side.',
    review: 'View kit',
    adopt: (version: number): string => `Use version ${version} for new interviews`,
    adopted: (version: number): string => `New interviews use version ${version}.`,
  },

  invite: {
    open: 'Invite an interviewer',
    name: 'Interviewer’s name',
    email: 'Interviewer’s email',
    add: 'Add interviewer',
    link: (name: string): string => `Invite link for ${name}`,
    about: 'Send them this link, so that they can choose a password.',
  },
};
