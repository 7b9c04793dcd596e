// The forms for a position's settings and a candidate's details, and refused stale saves.

export const listed = (names: readonly string[]): string => new Intl.ListFormat('en').format(names);

export const formText = {
  save: 'Save changes',
  saving: 'Saving…',
  unsaved: 'Unsaved changes',
  discard: 'Discard',
  discarded: 'Changes discarded.',
  yes: 'Yes',
  no: 'No',

  stale: {
    title: 'Not saved yet: this was changed after you opened it.',
    next: 'The form now has those changes and yours. Check it, then save again.',
    empty: 'None',
    overridden: '(your edit changes this)',
  },

  create: {
    title: 'New position',
    practice: 'Candidates can practise with this kit, so they may know its questions.',
    round: 'Interview',
    submit: 'Create position',
  },

  position: {
    section: 'Position',
    title: 'Title',
    description: 'Job description',
    saved: 'Position saved.',
    closed: 'Reopen this position to change its settings.',
  },

  rounds: {
    section: 'Rounds',
    about: 'Rounds that assess the same competency divide its questions between them.',
    numbered: (n: number): string => `Round ${n}`,
    field: (round: string, field: string): string => `${field} (${round})`,
    title: 'Round name',
    minutes: 'Minutes',
    badMinutes: 'Enter a whole number.',
    format: 'Format',
    address: 'Address and directions',
    kit: 'Kit',
    noKit: 'No kit',
    competencies: 'Competencies',
    assessesAll: 'With none selected, the round assesses all of them.',
    uncovered: (names: readonly string[]): string => `No round assesses ${listed(names)}.`,
    actions: (title: string): string => `Actions for ${title}`,
    up: 'Move up',
    down: 'Move down',
    moved: (title: string, n: number): string => `${title} is now round ${n}.`,
    add: 'Add a round',
    remove: 'Remove round',
  },

  kits: {
    update: (title: string, used: number, newest: number): string =>
      `Version ${newest} of the kit “${title}” is available. This position uses version ${used}.`,
    about: 'Scheduled interviews keep their version. Different versions cannot be compared.',
    review: 'View kit',
    adopt: (version: number): string => `Use version ${version} for new interviews`,
    adopted: (version: number): string => `New interviews use version ${version}.`,
  },

  data: {
    section: 'Candidate data',
    retention: 'Days to keep after closing',
    byRule: 'If empty, the retention rule for live interviews applies.',
    deletedOn: (day: string): string => `Candidate data will be deleted on ${day}.`,
    badDays: 'Enter a whole number of days, or leave this empty.',
    survey: 'Voluntary survey on sex and ethnicity',
    surveyAbout: 'Responses appear only as group totals in the fairness report.',
  },

  people: {
    interviewers: 'Interviewers',
    search: 'Find a colleague',
    noMatch: 'No matching colleagues.',
    more: (n: number): string => `Search to see ${n} more.`,
  },

  invite: {
    open: 'Invite an interviewer',
    name: 'Interviewer’s name',
    email: 'Interviewer’s email',
    add: 'Add interviewer',
    link: (name: string): string => `Invite link for ${name}`,
    about: 'Send them this link, so that they can choose a password.',
    emailed: (name: string): string => `An invitation is on its way to ${name}.`,
  },

  candidate: {
    title: 'Edit details',
    name: 'Name',
    email: 'Email',
    links: 'Links',
    linksHint: 'One per line',
    newEmail: 'Links that were sent to the old address will stop working.',
    locked: 'Only an admin can change the name and email address: this account is used elsewhere.',
    other: 'Imported fields',
    save: 'Save',
    saved: 'Details saved.',
  },
};
