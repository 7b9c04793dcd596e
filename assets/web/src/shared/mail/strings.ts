// Text of the dialog that emails candidates.
import type { Outcome } from '../../api/hiring.ts';
import { whole } from '../../formats.ts';
import { count, many, someNames, who } from '../strings/board.ts';

const either = new Intl.ListFormat('en', { type: 'disjunction' });

export const emailText = {
  title: (names: readonly string[]): string => `Email ${who(names)}`,
  untitled: 'Email candidates',
  allTold: 'Everyone who was rejected has been told.',
  template: 'Template',
  templates: {
    blank: 'No template',
    decline: 'Rejection',
    advance: 'Next round',
    offer: 'Offer',
    hold: 'Still under review',
  } satisfies Record<Outcome | 'blank', string>,
  blank: {
    subject: '{position} at {organisation}',
    text: 'Hello {first_name},\n\n\n\nKind regards,\n{sender}\n{organisation}',
  },
  unwritten: 'Write your message.',
  step: (n: number, all: number): string => `Email ${n} of ${all}: one for each kind of decision`,
  skip: 'Skip',
  mismatch: (names: readonly string[]): string =>
    `This template does not match the latest decision on ${someNames(names)}.`,

  recipients: 'Recipients',
  selectAll: 'Select all',
  to: (n: number, all: number): string => `To ${n === all ? '' : `${whole(n)} of `}${count(all)}`,
  showMore: (n: number): string => `Show more (${count(n)} left)`,
  noAddress: 'Cannot be emailed. Tell them yourself.',
  told: 'Already marked as told.',
  earlier: (when: string, subject: string): string => `Emailed on ${when}: ${subject}`,
  failed: (when: string): string => `The email of ${when} could not be sent.`,
  needRecipient: 'Select at least one candidate.',
  needAddress: 'Select at least one candidate who can be emailed.',

  subject: 'Subject',
  text: 'Message',
  discard: 'Discard changes',
  tooLong: 'This text is too long. Shorten it.',
  note: 'Note in the email',
  noteTo: (name: string): string => `Note to ${name}`,
  unknown: (typed: string, names: readonly string[]): string =>
    `${typed} is not a placeholder. Use ${either.format(names.map((name) => `{${name}}`))}.`,
  insert: 'Insert',
  placeholders: {
    first_name: 'First name',
    name: 'Full name',
    organisation: 'Organisation',
    position: 'Position',
    round: 'Round',
    interview: 'Position and round',
    sender: 'Sender',
  } as Readonly<Record<string, string>>,

  preview: 'Preview',
  previewFor: (name: string): string => `Preview for ${name}`,
  place: (n: number, all: number): string => `${whole(n)} of ${whole(all)}`,
  previous: 'Previous recipient',
  next: 'Next recipient',
  noMail: 'Email is not set up on this server. Copy the text and send it yourself.',
  textToCopy: 'Text to copy',
  copyTo: (name: string): string => `Copy text for ${name}`,
  write: 'Open in email app',
  allAddresses: 'All addresses, for Bcc',
  addresses: 'Email addresses',

  replies: 'Replies go to you.',
  send: (n: number): string => (n > 1 ? `Send ${many(n, 'email', 'emails')}` : 'Send email'),
  sendRest: 'Send the rest',
  mark: 'Mark as told',
  done: 'Done',
  progress: (done: number, all: number): string => `${whole(done)} of ${count(all)} done`,
  retry: 'Nobody gets this email twice.',
  queued: (n: number): string => `${many(n, 'email is', 'emails are')} queued.`,
  marked: (n: number): string => `${many(n, 'candidate is', 'candidates are')} marked as told.`,
  skipped: (n: number): string =>
    `${many(n, 'candidate was', 'candidates were')} left out, because of a newer email or decision.`,
};
