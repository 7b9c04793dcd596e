// What staff read about application pages and uploaded CVs.
import { whole } from '../../formats.ts';

const candidates = (count: number): string =>
  count === 1 ? '1 candidate' : `${whole(count)} candidates`;

export const pageText = {
  title: 'Application page',
  about: 'Once it is published, anyone can read it and apply with a CV.',
  published: 'The page is public. Applicants appear in the pipeline as New.',
  needsEmail: 'Applicants confirm their address by email, which is not set up yet.',
  askAdmin: 'Ask an admin to set it up.',
  setUpEmail: 'Set up email',
  link: 'Link to the page',
  track: 'Track where applicants come from',
  source: 'Where will you post the link?',
  sourceExample: 'LinkedIn',
  open: 'Open page',
  edit: 'Edit page',
  description: 'Job description',
  location: 'Location',
  question: (n: number): string => `Question ${whole(n)}`,
  kind: (n: number): string => `Answer type ${whole(n)}`,
  kinds: {
    text: 'Text',
    yes_no: 'Yes or no',
    choice: 'One choice',
    multiple_choice: 'Several choices',
    number: 'Number',
  },
  options: (n: number): string => `Options ${whole(n)}`,
  optionPerLine: 'One option per line',
  optionCount: (max: number): string => `Enter 2 to ${whole(max)} different options, one per line.`,
  optionTooLong: (n: number, max: number): string =>
    `Shorten option ${whole(n)} to ${whole(max)} characters.`,
  questionsAbout: 'Yes or no, choices and numbers become filters. An answer never rejects anyone.',
  reworded:
    'Earlier answers to what you changed are still shown and exported, but filters will miss them.',
  required: 'Required',
  addQuestion: 'Add a question',
  removeQuestion: (n: number): string => `Remove question ${whole(n)}`,
  privacy: 'Privacy notice',
  ownNotice: 'Your own notice',
  ownNoticeAbout:
    'The page already says what is stored and why. Add your legal basis and whom to contact.',
  stale: 'This page was changed elsewhere. Save again to apply your changes on top of that.',
  publish: 'Publish',
  save: 'Save',
  saveDraft: 'Save draft',
  draftSaved: 'Draft saved',
  unpublish: 'Unpublish',
  unpublished: 'The application page is no longer public',
  done: 'Done',
};

export const answersText = {
  applied: (date: string): string => `Applied ${date}`,
  appliedAs: (date: string, name: string): string => `Applied ${date} as ${name}`,
};

export const importText = {
  title: 'Add candidates from CVs',
  drop: 'Drop CVs or a folder here',
  folder: 'Choose a folder',
  noFiles: 'There are no files in this folder.',
  tooMany: (max: number): string =>
    `There are more than ${whole(max)} files. Add them in smaller groups.`,
  folderUnreadable: 'This folder could not be read. Select the files inside it instead.',
  reading: (done: number, all: number): string => `Reading CVs: ${whole(done)} of ${whole(all)}`,
  adding: (done: number, all: number): string => `Adding: ${whole(done)} of ${whole(all)}`,
  check: 'Check the names and email addresses. Nobody is emailed.',
  name: 'Name',
  email: 'Email',
  nameOf: (file: string): string => `Name in ${file}`,
  emailOf: (file: string): string => `Email in ${file}`,
  include: (file: string): string => `Add ${file}`,
  source: 'Source',
  defaultSource: 'CV upload',
  doubts: {
    referee: 'This may be a referee’s address. Check it in the file.',
    unclear: 'This address may be cut off or joined to other text. Check it in the file.',
    owner: 'This may not be the candidate’s own address. Check it in the file.',
    name: 'This may not be the candidate’s name. Check it in the file.',
  },
  confirm: 'Confirm',
  confirmOf: (file: string): string => `Confirm ${file}`,
  noName: 'Enter a name.',
  noEmail: 'Enter an email address.',
  scan: 'This file has no text to read. Open it, and enter the email address.',
  duplicate: (file: string): string => `Same email address as ${file}.`,
  otherEmails: (emails: string[]): string => `Also in this CV: ${emails.join(', ')}`,
  states: {
    reading: 'Waiting to be read',
    added: 'Added',
    known: 'Already a candidate. This is their CV.',
    kept: 'Already a candidate with another CV, which was kept.',
  },
  counts: {
    ready: (count: number): string => `${whole(count)} ready`,
    added: (count: number): string => `${whole(count)} added`,
    known: (count: number): string => `${whole(count)} already in this position`,
    incomplete: (count: number): string => `${whole(count)} to check`,
    unreadable: (count: number): string => `${whole(count)} could not be read`,
    skipped: (count: number): string => `${whole(count)} left out`,
  },
  add: (count: number): string => `Add ${candidates(count)}`,
  added: (count: number): string => `${candidates(count)} added`,
  stopped: (count: number): string => `Stopped after adding ${candidates(count)}`,
  stop: 'Stop',
  done: 'Done',
};
