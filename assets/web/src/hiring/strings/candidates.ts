// A candidate's side panel and page.
import type { Schemas } from '../../lib/api/schemas.ts';

type Sentence = (subject: string, by: string) => string;

const list = new Intl.ListFormat('en');
const typed = (names: string[]): string => list.format(names.map((name) => `@${name}`));
const byWhom = (name: string): string => (name ? ` by ${name}` : '');

/** The labels of a candidate's single-line details. The profile and its form show all of them. */
export const detailLabels = {
  phone: 'Phone',
  location: 'Location',
  source: 'Source',
} satisfies Record<Exclude<keyof Schemas['CandidateDetails'], 'links' | 'other'>, string>;

export type DetailName = keyof typeof detailLabels;
export const detailNames = Object.keys(detailLabels) as DetailName[];

export const candidateText = {
  title: 'Candidate',
  missing: 'This candidate does not exist, or you do not have access to them.',
  former: 'This person is no longer a candidate for any of your positions.',
  tabs: {
    profile: 'Profile',
    interviews: 'Interviews',
    activity: 'Activity',
  },

  details: {
    title: 'Details and answers',
    edit: 'Edit details',
    email: 'Email',
    links: 'Links',
  },

  positions: {
    title: 'Positions',
    others: 'Also applied',
    added: 'Added',
    closedOn: 'Position closed',
    closed: 'Closed',
  },

  cv: {
    menu: 'CV actions',
    newTab: 'Open in a new tab',
    asText: 'Show as text',
    asPdf: 'Show the original',
    remove: 'Delete CV',
    removeTitle: (file: string): string => `Delete ${file}?`,
    removeAbout: 'Interviewers will no longer see this CV. This cannot be undone.',
    removed: 'CV deleted.',
  },

  interviews: {
    none: 'No interviews yet.',
    more: 'Older interviews are not shown here. You can find them in their positions.',
    room: 'Open the room',
    debrief: 'Debrief',
    rate: 'Your scorecard',
    named: (action: string, interview: string): string => `${action}: ${interview}`,
    blind: 'Submitted scorecards are hidden from you until yours is in, or until all are in.',
    cards: {
      empty: 'No scorecard yet',
      draft: 'No scorecard yet',
      submitted: 'Submitted',
      declined: 'Declined to rate',
    } satisfies Record<Schemas['ScorecardState'], string>,
    amended: 'Amended',
    rating: (competency: string, rating: number | null): string =>
      `${competency}: ${rating === null ? 'not assessed' : `${rating} of 5`}`,
    decision: 'Decision',
    earlier: 'Earlier decision',
  },

  comments: {
    placeholder: 'Comment, or @ to ask a colleague',
    colleagues: 'Colleagues',
    willAsk: (names: string[]): string => `${list.format(names)} will be asked.`,
    asked: (names: string[]): string => `Asked ${list.format(names)}`,
    unknown: (names: string[]): string =>
      `Nobody will be told for ${typed(names)}: no colleague on this position’s hiring team has ` +
      'that name. Interviewers cannot see applicants.',
    ambiguous: (names: string[]): string =>
      `Nobody will be told for ${typed(names)}: several colleagues have that name. Type @ and ` +
      'choose one.',
    tooMany: (max: number): string => `One comment can ask up to ${max} colleagues. Remove some.`,
    asksYou: (name: string): string => `${name} asks you`,
    opinions: { yes: 'Worth a call', no: 'Not a fit' },
    replied: (opinion: string): string => `You replied “${opinion}”.`,
    label: 'Comment',
    about: (position?: string): string =>
      `Only the hiring team${position ? ` of ${position}` : ''} sees this.`,
    blind: 'Comments that others wrote since your interview appear once you submit your scorecard.',
    add: 'Add comment',
    adding: 'Adding…',
    added: 'Comment added.',
    tooLong: 'This comment is too long. Split it into several.',
    full: 'This candidate has reached the limit of comments. Delete one first.',
    removeNamed: (name: string, when: string): string => `Delete comment by ${name}, ${when}`,
    removeTitle: 'Delete this comment?',
    removeConfirm: 'Delete comment',
    removed: 'Comment deleted.',
  },

  timeline: {
    delivery: { waiting: 'Queued', sent: 'Sent', failed: 'Not delivered', skipped: 'Not sent' },
    bounced: 'Check the address under “Edit details”, then send it again.',
    message: 'Show message',
    all: (n: number): string => `Show all ${n} events`,
    roundOf: (round: string, position: string): string => `${round} (${position})`,
    events: {
      added: (position, by) => `Added to ${position}${byWhom(by)}`,
      applied: (position) => `Applied for ${position}`,
      marked_new: (position, by) => `Moved back to New for ${position}${byWhom(by)}`,
      marked_told: (position, by) =>
        `Marked as told about the decision for ${position}${byWhom(by)}`,
      shortlisted: (position, by) => `Shortlisted for ${position}${byWhom(by)}`,
      moved_to_round: (round, by) => `Moved to ${round}${byWhom(by)}`,
      skipped_round: (round, by) => `${round} skipped${byWhom(by)}`,
      hired: (position, by) => `Marked as hired for ${position}${byWhom(by)}`,
      offer_declined: (position) => `Declined the offer for ${position}`,
      email: (subject) => `Email: ${subject}`,
      removed: (position, by) => `Removed from ${position}${byWhom(by)}`,
      reinstated: (position, by) => `Reinstated for ${position}${byWhom(by)}`,
      added_to_interview: (position, by) => `Added to an interview for ${position}${byWhom(by)}`,
      removed_from_interview: (position, by) =>
        `Removed from an interview for ${position}${byWhom(by)}`,
      position_closed: (position) => `${position} was closed`,
      interview_scheduled: (interview) => `${interview} scheduled`,
      interview_started: (interview) => `${interview} started`,
      interview_finished: (interview) => `${interview} finished`,
      interview_cancelled: (interview) => `${interview} cancelled`,
      scorecard_submitted: (interview, by) => `${by} submitted a scorecard for ${interview}`,
      decision_made: (interview, by) => `${by} recorded a decision on ${interview}`,
      rejected: (position, by) => `Rejected for ${position}${byWhom(by)}`,
      withdrawn: (position) => `Withdrew from ${position}`,
      no_show: (position) => `Marked as a no-show for ${position}`,
      name_corrected: (_, by) => `${by} corrected the name`,
      email_corrected: (_, by) => `${by} corrected the email address`,
      details_edited: (_, by) => `${by} edited the details`,
      cv_uploaded: (_, by) => `${by} uploaded a CV`,
      cv_deleted: (_, by) => `${by} deleted the CV`,
    } satisfies Record<Schemas['CandidateEventKind'], Sentence>,
  },
};
