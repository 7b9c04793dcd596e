// Screen text of the email templates page.
import type { TemplateName } from '../api/mail.ts';

export type Detail = 'position' | 'round' | 'when' | 'duration' | 'interviewers';

interface TemplateInfo {
  group: string;
  title: string;
  // When it is sent.
  about: string;
  // What the server adds to the message. Without a button, it adds one that replies.
  details?: readonly Detail[];
  button?: string;
}

const APPOINTMENT = {
  group: 'Interviews',
  details: ['position', 'round', 'when', 'duration', 'interviewers'],
  button: 'Open the interview',
} as const;
const DECISION = {
  group: 'Decisions',
  about: 'Your starting text. You review each email before it is sent.',
};

const templates: Record<TemplateName, TemplateInfo> = {
  application_confirmation: {
    group: 'Applications',
    title: 'Address confirmation',
    about: 'Sent when an applicant enters their email address.',
    details: ['position'],
    button: 'Continue your application',
  },
  application_receipt: {
    group: 'Applications',
    title: 'Receipt',
    about: 'Sent when an application is complete.',
    details: ['position'],
    button: 'View the position',
  },
  booking_link: {
    group: 'Interviews',
    title: 'Booking link',
    about: 'Sent when you ask a candidate to choose a time.',
    details: ['position', 'round', 'duration'],
    button: 'Choose a time',
  },
  invitation: {
    ...APPOINTMENT,
    title: 'Invitation',
    about: 'Sent to the candidate once a time is set.',
  },
  update: {
    ...APPOINTMENT,
    title: 'Update',
    about: 'Sent to the candidate when the time or place changes.',
  },
  reminder: {
    ...APPOINTMENT,
    title: 'Reminder',
    about: 'Sent to the candidate before the interview.',
  },
  cancellation: {
    group: 'Interviews',
    title: 'Cancellation',
    about: 'Sent to the candidate when the interview is cancelled.',
    details: ['position', 'round', 'when'],
  },
  next_round: { ...DECISION, title: 'Next round' },
  on_hold: { ...DECISION, title: 'Still under review' },
  offer: { ...DECISION, title: 'Offer' },
  rejection: { ...DECISION, title: 'Rejection' },
  account_invitation: {
    group: 'Accounts',
    title: 'Account invitation',
    about: 'Sent when an admin invites a colleague.',
    button: 'Accept invitation',
  },
  password_reset: {
    group: 'Accounts',
    title: 'Password reset',
    about: 'Sent after “Forgot password”, or by an admin.',
    button: 'Choose a new password',
  },
};

export const emailTemplates = {
  title: 'Email templates',
  templates,
  template: 'Template',
  edited: 'Edited',
  save: 'Save',
  saved: 'Template saved.',
  draft: 'Not saved yet',
  discard: 'Discard changes',
  reset: 'Reset to default',
  wasReset: 'Template reset.',
  stale:
    'This template was changed while you were editing. Save to replace it, or discard your changes. It now reads:',
  preview: 'Preview with sample data',
  details: {
    position: 'Position',
    round: 'Round',
    when: 'When',
    duration: 'Duration',
    interviewers: 'Interviewers',
  } satisfies Record<Detail, string>,
  sample: {
    first_name: 'Sam',
    name: 'Sam Rivera',
    position: 'Product Designer',
    round: 'Phone screen',
    interview: 'Product Designer (Phone screen)',
    duration: '30 minutes',
    interviewers: 'Priya Nair',
  },
  reply: (name: string): string => `Reply to ${name}`,
};
