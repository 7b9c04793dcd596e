// The names of the kinds of email, by the event of their delivery, and the text about undelivered ones.
const NAMES: Readonly<Record<string, string>> = {
  appointment: 'Invitation',
  moved: 'Updated invitation',
  cancelled: 'Cancellation',
  'interview.reminder': 'Interview reminder',
  'scorecard.reminder': 'Scorecard reminder',
  'decision.email': 'Message',
  'booking.link': 'Booking link',
  'application.receipt': 'Application receipt',
  'screening.applications': 'New applications',
  'screening.mention': 'Mention',
  'task.alert': 'Urgent task',
  'account.invitation': 'Account invitation',
  'password.reset': 'Password reset',
  'password.forgot': 'Password reset',
  'address.confirmation': 'Address confirmation',
  'assignment.reminder': 'Assignment reminder',
  'hand_in.reviewed': 'Coach’s review',
};

export function emailName(event: string): string {
  return NAMES[event] ?? 'Email';
}

export const undeliveredText = {
  interview: (when: string): string => `Interview: ${when}`,
  told: 'Mark as told',
  off: 'Email was off, so nothing was sent. Tell the interviewers too.',
  queued: 'The mail server has not taken it yet. It stays queued, but tell them in another way.',
};
