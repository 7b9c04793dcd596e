// Every sentence of the interviewers' side of a live interview: their room, and the scorecard.
import type { Recommendation } from '../api/hiring.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;

export const rating = {
  // The room.
  nothingAsked: 'No questions asked yet',
  nothingPlanned: 'No questions are planned. Enter the first one under “Ask the candidate”.',
  followsUp: (text: string): string => `Follow-up to: ${text}`,
  guidance: 'Key points and follow-ups',
  looksFor: 'Key points of a good answer',
  probes: 'Follow-up questions',
  ask: 'Ask',
  askNamed: (text: string): string => `Ask: ${text}`,
  asked: 'Asked',
  askedNamed: (text: string): string => `Asked: ${text}`,
  next: 'Next question',
  first: 'Ask the first question',
  orPress: 'or press',
  asksFor: (wishes: string): string => `Requested adjustments: ${wishes}`,
  timeIncluded: 'The time shown for each question includes the extra time.',
  nextIs: 'Next',
  allAsked: 'All planned questions have been asked.',
  yours: 'assigned to you',
  noKit: 'The question kit could not be loaded.',
  pace: (minutes: number, left: number): string => {
    if (left >= 1) return `About ${Math.round(left)} of ${many(minutes, 'minute', 'minutes')} left`;
    if (left >= 0) return `Less than a minute left of ${minutes}`;
    const over = Math.floor(-left);
    return over < 1
      ? `Time is up (${many(minutes, 'minute', 'minutes')} planned)`
      : `${many(over, 'minute', 'minutes')} over the planned ${minutes}`;
  },

  note: 'Note on this question',
  noteFirst: 'Note',
  noteOn: (text: string): string => `Note on “${text}”`,
  noteAbout: 'Shared with the panel and in the debrief. Saved at the next question.',
  keepNote: 'Save note',
  noteBy: (name: string): string => `Note by ${name}`,
  colleague: 'a colleague',

  cv: 'CV',
  finishTitle: 'Finish the interview?',
  finishLeft: (n: number): string =>
    `${many(n, 'planned question was', 'planned questions were')} not asked:`,
  finishAbout: 'No more questions or answers can be added. Next, you will complete your scorecard.',
  goOn: 'Continue interview',

  keys: {
    own: 'Write your own question',
    note: 'Write a note',
    card: 'Go to the scorecard',
  },

  // What was said, and quotes of it for the evidence.
  transcript: 'Transcript',
  noTranscript: 'Nothing was recorded.',
  quote: 'Quote',
  quoted: 'Quoted',
  quoteOf: (what: string): string => ` ${what}`,
  quoteTo: 'Add quotes as evidence for',
  quoteSelected: 'Quote selected text',
  selectFirst: 'Select text in the transcript or a note first.',
  wasQuoted: (name: string): string => `Quote added to the evidence for ${name}.`,

  // The scorecard.
  title: 'Your scorecard',
  titleOf: (candidate: string): string => `Your scorecard: ${candidate}`,
  toRoom: 'Back to the interview',
  later: 'You submit it after the interview.',
  noCompetencies: 'This interview has no question kit, so there are no competencies to rate.',
  notAssessed: 'Not assessed',
  notAssessedAbout: 'There was no opportunity to assess this in the interview.',
  evidence: (name: string): string => `Evidence for ${name}`,
  recommendation: 'Recommendation',
  recommendations: {
    strong_no: 'Strong no',
    no: 'No',
    yes: 'Yes',
    strong_yes: 'Strong yes',
  } satisfies Record<Recommendation, string>,
  summary: 'Summary',
  privateNote: 'Private note',
  privateAbout: 'Only you can see this.',

  saving: {
    saving: 'Saving…',
    saved: 'Saved',
    trying: 'Not saved, retrying',
    refused: 'Not saved',
  },
  keepOpen: 'This browser cannot save drafts. Keep the page open until your changes are saved.',
  notSavedYet:
    'Your latest changes have not been saved yet. They are still here; try again in a moment.',

  markRest: 'Mark the rest as not assessed',
  unrated: 'Not rated yet',
  noWords: 'Not provided',
  submit: 'Submit',
  submitting: 'Submitting…',
  back: 'Continue editing',

  isIn: 'Scorecard submitted',
  frozen: (when: string): string =>
    `Submitted ${when}. You can add an amendment; the original is kept alongside it.`,
  toDebrief: 'Go to the debrief',
  original: 'As submitted',
  amendedAt: (when: string): string => `Amended ${when}`,
  amend: 'Add an amendment',
  amendTitle: 'Amend your scorecard',
  amendAbout: 'Change only what you now assess differently. The original is kept alongside it.',
  late: 'These changes were made after the scorecard was submitted and are not included in it.',
  amendWhy: 'Reason for the amendment',
  amendNothing: 'No changes yet. Change a rating, the recommendation or the summary.',
  amendSave: 'Save amendment',
  amendSaving: 'Saving…',
  amended: 'Amendment saved.',

  cannot: 'I cannot rate this interview',
  cannotTitle: 'Decline to rate this interview?',
  cannotAbout:
    'Your scorecard will no longer be required, and anything on it is disregarded. The hiring ' +
    'manager sees your reason.',
  cannotWhy: 'Reason',
  cannotDo: 'Decline to rate',
  cannotDoing: 'Declining…',
  declined: 'Rating declined',
  declinedBecause: (reason: string): string => `Your reason: ${reason}`,
  home: 'Go to the home page',
};
