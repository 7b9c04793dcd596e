// Scheduling interviews by hand, changing them, and their invitations.
import type { Letter } from '../../api/hiring.ts';
import { listed } from './positionForms.ts';

export const appointmentText = {
  fields: {
    round: 'Round',
    date: 'Date',
    time: 'Time',
    of: (field: string, name: string): string => `${field} for ${name}`,
    zone: 'Time zone or city',
    minutes: 'Minutes',
    place: 'Room or video call link',
    address: 'Address',
    byPhone: 'By phone: the lead interviewer calls the candidate.',
    lead: 'Lead interviewer',
    disabled: (name: string): string => `${name} (account disabled)`,
    needInterviewer: 'Choose at least one interviewer.',
    notPast: 'Enter a time in the past.',
  },

  time: {
    there: (when: string, where: string): string => `${when} in ${where}`,
    here: (when: string, where: string): string => `Your time (${where}): ${when}`,
    skipped: (typed: string, taken: string): string =>
      `The clocks go forward that day, so ${typed} does not exist. ${taken} is used instead.`,
    repeated: (typed: string): string =>
      `The clocks go back that day, so ${typed} occurs twice. The earlier time is used.`,
    booked: (name: string, when: string): string => `${name} is already booked: ${when}`,
    overlaps: (name: string): string => `Overlaps the interview with ${name}.`,
    adjustment: 'Requested an adjustment. Any extra time is added to this interview.',
  },

  schedule: {
    title: (names: readonly string[]): string =>
      names.length === 1 ? `Schedule ${listed(names)}` : `Schedule ${names.length} interviews`,
    pastTitle: (names: readonly string[]): string => `Log a past interview with ${listed(names)}`,
    follow: (minutes: number): string =>
      `Enter the first time. The others follow it, with ${minutes}-minute breaks.`,
    submit: (n: number): string => (n === 1 ? 'Schedule' : `Schedule ${n} interviews`),
    progress: (done: number, all: number): string =>
      all === 1 ? 'Scheduling…' : `Scheduling ${Math.min(done + 1, all)} of ${all}…`,
    done: (names: readonly string[]): string =>
      names.length === 1
        ? `The interview with ${listed(names)} is scheduled.`
        : `${names.length} interviews are scheduled.`,
    failed: (name: string, why: string): string => `${name} was not scheduled. ${why}`,
  },

  change: {
    title: (name: string): string => (name ? `Interview with ${name}` : 'Interview'),
    saved: (name: string): string => `The interview with ${name} was updated.`,
    emailsAll: 'Everyone in this interview will get an email.',
    emailsPanel: 'Only interviewers who are added or removed will get an email.',
    tellRemoved: (names: readonly string[]): string =>
      `Tell ${listed(names)} that they are no longer needed.`,
    cancel: 'Cancel interview',
    cancelAsk: (when: string): string => `Cancel the interview on ${when}?`,
    cancelEmails: (names: readonly string[]): string =>
      `A cancellation is emailed to ${listed(names)}.`,
    cancelByHand: (names: readonly string[]): string => `You will need to tell ${listed(names)}.`,
    keep: 'Keep interview',
    cancelled: (name: string): string => `The interview with ${name} was cancelled.`,
  },

  emails: {
    title: 'Emails',
    off: 'Email is not set up on this server. Copy the text and send it yourself.',
    status: {
      off: 'Not sent',
      none: 'Not sent',
      waiting: 'Queued',
      sent: 'Sent',
      failed: 'Not delivered',
    } satisfies Record<Letter['mail'], string>,
    subject: (subject: string): string => `Subject: ${subject}`,
    text: (name: string): string => `Email to ${name}`,
    write: 'Open in email app',
    writeTo: (name: string): string => `Open in email app: email to ${name}`,
    copyTo: (name: string): string => `Copy email to ${name}`,
    calendar: 'Download calendar file',
    done: 'Done',
  },
};
