// The page on which new applicants are reviewed one by one.
const count = (n: number): string => n.toLocaleString();

export const reviewText = {
  title: 'Review applicants',
  back: 'Back to candidates',
  search: 'Search CVs and answers',
  filter: (active: number): string =>
    active > 0 ? `Search and filter, ${active} active` : 'Search and filter',
  place: (n: number, total: number): string => `${count(n)} of ${count(total)}`,
  previous: 'Previous applicant',
  next: 'Next applicant',
  applied: (day: string): string => `Applied ${day}`,
  comment: 'Write a comment',

  menu: {
    reopen: 'Move back to New',
    page: 'Open candidate page',
    download: 'Download CV',
  },

  decision: {
    label: 'Decision',
    shortlist: 'Shortlist',
    reject: 'Reject',
    later: 'Later',
    next: 'Next',
    undo: 'Undo',
    done: {
      shortlist: (name: string): string => `${name} was shortlisted.`,
      reject: (name: string): string => `${name} was rejected. Not told yet.`,
      later: (name: string): string => `${name} was left for later.`,
    },
    undone: (name: string): string => `Undone. ${name} is new.`,
    failed: (name: string, reason: string): string =>
      `The change to ${name} was not confirmed. ${reason}`,
    changed: (name: string, stage: string): string =>
      `${name} was changed elsewhere, and stays “${stage}”.`,
    told: (name: string): string =>
      `${name} has already been told. You can reinstate them on their candidate page.`,
    notDecider: 'Only this position’s decision makers can reject.',
    closed: 'This position is closed.',
  },

  end: {
    title: 'All applicants are reviewed',
    partly: 'End of the list',
    none: 'No new applicants',
    noMatch: 'No new applicants match',
    nextSteps: 'These steps are left.',
    nothingLeft: 'There is nothing left to do here.',
    skipped: (n: number): string => `Review ${count(n)} left for later`,
    outside: (n: number): string => `Review ${count(n)} outside this filter`,
    arrived: (n: number): string => `Review ${count(n)} more`,
    invite: (n: number): string => `Invite ${count(n)} shortlisted`,
    tell: (n: number): string => `Tell ${count(n)} rejected`,
  },
};
