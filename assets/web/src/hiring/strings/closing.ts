// Text for closing a position, ending applications and telling its candidates.
import { count, many } from '../../shared/strings/board.ts';

const are = (n: number): string => `${count(n)} ${n === 1 ? 'is' : 'are'}`;

export const statusText = {
  later: 'Reject, tell later',
  unpublish: 'Take the job off the careers page',
  unpublishAbout: 'Nobody else can apply. The position stays open.',
  unpublished: 'The job is off the careers page.',
  stillPublished: 'The job is still on the careers page.',
};

export const closingText = {
  title: (position: string): string => `Close ${position}?`,
  tellTitle: (position: string): string => `Tell the candidates for ${position}`,
  stops: 'Its application page and booking links end.',
  cancels: (n: number): string =>
    `${many(n, 'upcoming interview', 'upcoming interviews')} will be cancelled. Reopening does not restore interviews.`,
  deletesOn: (n: number, day: string): string =>
    `All data about its ${count(n)} will be deleted on ${day}.`,
  deletesByRule: (n: number): string =>
    `Data about its ${count(n)} follows the retention rule for live interviews.`,
  noCancellations: 'No cancellations are sent.',
  active: (n: number): string =>
    `${are(n)} still active, and will be rejected with the reason “Position closed” if you tell them.`,
  notTold: (n: number): string => `${are(n)} rejected and not told yet.`,
  allTold: 'Every candidate has been told.',
  notes: {
    in_interview: 'Tell them after their interview.',
    scorecard_due: 'Submit your scorecard first, or ask a colleague to tell them.',
    decisions_hidden: 'Scorecards are due, so you cannot see whether they have an offer.',
    unrated: 'Scorecards are still due.',
    offer: 'Has an offer. Select only to withdraw it.',
  },
  later: 'Its owner gets a task to tell the candidates.',
  notDecider: 'Only this position’s decision makers can end applications.',
  actions: {
    close: 'Close position',
    email: (n: number): string => `Close and email ${count(n)}`,
    mark: 'Close and mark as told',
    later: 'Close position only',
  },
  closed: (position: string): string => `${position} was closed.`,
  changed: (name: string): string =>
    `${name} was just reinstated or got an offer. Untick them, or open this dialog again.`,
  alreadyDone: 'These candidates were already told, so nothing more was sent.',
  untold: (n: number): string => `${are(n)} still active in this closed position.`,
  tell: 'Tell candidates',
  message: {
    subject: 'Your application for {position}',
    text:
      'Hello {first_name},\n\nThank you for your interest in the {position} position. We have now closed ' +
      'it, so we will not be taking your application further, and no more interviews will take ' +
      'place.\n\nWe appreciate the time that you gave us, and you are welcome to apply again.\n\n' +
      'Kind regards,\n{sender}\n{organisation}',
  },
};
