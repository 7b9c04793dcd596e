// The sentences of the debrief, of the page on agreement and of the page on fairness.
import type { Card, Outcome, Recommendation } from '../api/hiring.ts';
import { number } from '../formats.ts';
import type { Mark } from '../debrief/rows.ts';
import type { Band, Way } from '../debrief/measures.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;
const LIST = new Intl.ListFormat('en', { type: 'conjunction' });

function levels(difference: number): string {
  const shown = number(difference);
  return `${shown} ${shown === number(1) ? 'level' : 'levels'}`;
}

// "Ada, Ben and Cleo", as the sentences here need it.
export function listed(names: readonly string[]): string {
  return LIST.format(names);
}

// The server gives its reasons in lower case and without a full stop, to stand behind a colon too.
export function sentence(why: string): string {
  if (why === '') return '';
  return why.charAt(0).toUpperCase() + why.slice(1) + (/[.!?…]$/.test(why) ? '' : '.');
}

export const debrief = {
  title: 'Debrief',
  titleOf: (name: string): string => `Debrief: ${name}`,

  // On paper, where it goes on to others.
  printed: (organisation: string, when: string): string =>
    `${organisation} · confidential · as of ${when}`,

  waiting: {
    own: 'Submit your scorecard first',
    others: 'Waiting for scorecards',
    closed: 'Scorecards are not visible yet',
    states: {
      empty: 'not started',
      draft: 'draft',
      submitted: 'submitted',
      declined: 'declined',
    } satisfies Record<Card['state'], string>,
    write: 'Complete your scorecard',
    remind: 'Scorecard link to send as a reminder',
    still: (names: readonly string[]): string =>
      `Waiting for ${names.length === 1 ? 'a scorecard' : 'scorecards'} from ${listed(names)}.`,
  },

  early: {
    open: 'View scorecards early',
    title: 'View the scorecards now?',
    about:
      'This is recorded in the audit log with your reason. You will no longer be able to rate ' +
      'this interview.',
    reason: 'Reason',
    look: 'View now',
    opened: 'The scorecards are now visible.',
  },

  gaps: {
    nobody: (names: readonly string[]): string => `No one assessed ${listed(names)}.`,
    decides:
      'If a later interview can assess this, wait for it. You can also decide now and give a ' +
      'reason.',
    waits: 'Deciding now requires a reason.',
    anyway: 'Decide now',
  },

  ratings: {
    title: 'Ratings',
    about:
      'Sorted by largest disagreement. Expand a competency to see the evidence, the rating ' +
      'description and highlights from the answers.',
    none: 'This interview has no kit, so there are no competencies to rate.',
    amend: 'Amend your scorecard',
    competency: 'Competency',
    spread: (spread: number, raters: number): string => {
      if (raters === 0) return 'Not assessed';
      if (raters === 1) return 'One rating';
      if (spread > 0) return `${many(spread, 'level', 'levels')} apart`;
      return raters === 2 ? 'Both agree' : `All ${raters} agree`;
    },
    contested: (n: number): string => `${many(n, 'passage', 'passages')} disputed`,
    of5: 'out of 5',
    marks: {
      not_assessed: 'not assessed',
      not_theirs: 'not assigned',
      missing: 'scorecard missing',
      declined: 'declined to rate',
    } satisfies Record<Exclude<Mark, number>, string>,
    was: (first: string): string => `amended from ${first}`,
    reworded: 'evidence amended',
    because: (reason: string): string => `reason: ${reason}`,
  },

  behind: {
    written: 'Interviewer evidence',
    unwritten: 'No evidence was recorded for this competency.',
    marked: 'Highlights from the answers',
    unasked: 'No answers relate to this competency.',
    unmarked: 'Nothing was highlighted in this answer.',
    conflict: 'These statements conflict:',
    whole: 'Full answer',
    contests: 'The candidate disputes this passage:',
    elsewhere: 'Other answers',
    elsewhereAbout: 'These answers do not relate to any competency in this interview.',
  },

  conversation: {
    title: 'Notes and transcript',
    notesHidden: 'The interviewers’ notes appear here together with the scorecards.',
    running: 'Questions and submitted answers so far. To follow what is said, join the interview.',
  },

  recommendations: {
    title: 'Recommendations',
    about: 'Each interviewer’s overall recommendation. It is not an average of the ratings.',
    names: {
      strong_no: 'Strong no',
      no: 'No',
      yes: 'Yes',
      strong_yes: 'Strong yes',
    } satisfies Record<Recommendation, string>,
    nobody: 'none',
    was: (first: string): string => `(was: ${first})`,
  },

  summaries: {
    title: 'Summaries',
    none: 'No summary provided.',
    amended: (when: string, reason: string): string => `Amended on ${when}. Reason: ${reason}`,
    declined: (reason: string): string => `Declined to rate. Reason: ${reason}`,
  },

  decision: {
    title: 'Decision',
    none: 'No decision yet.',
    who: (name: string): string => `The decision is recorded under your name, ${name}.`,
    outcome: 'Outcome',
    choose: 'Choose one',
    outcomes: {
      advance: 'Advance to the next round',
      hold: 'Put on hold',
      decline: 'Reject',
      offer: 'Make an offer',
    } satisfies Record<Outcome, string>,
    reason: 'Reason',
    reasonAbout: 'State the evidence for your decision.',
    anyway: (names: readonly string[]): string =>
      `Why are you deciding without an assessment of ${listed(names)}?`,
    record: 'Record decision',
    recorded: 'Decision recorded.',
    by: (name: string, when: string): string => `${name}, ${when}`,
    although: (reason: string): string =>
      `Decided with an incomplete assessment. Reason: ${reason}`,
    again: 'Change decision',
    back: (title: string): string => `Back to ${title}`,
  },

  agreement: {
    title: 'Interviewer agreement',
    about: 'Whether a candidate would get the same ratings from a different interviewer.',
    own: 'Your ratings',
    ownIs: (difference: number, way: Way): string =>
      way === 'same'
        ? 'Your ratings are in line with other interviewers’ ratings of the same candidates.'
        : `Your ratings are ${levels(difference)} ${way} others’ ratings of the same candidates.`,
    chance: 'This difference may be due to chance.',
    from: (ratings: number, interviews: number): string =>
      `Based on ${many(ratings, 'rating', 'ratings')} in ` +
      `${many(interviews, 'interview', 'interviews')}.`,
    others: 'other interviewers',
    interval: (low: string, high: string): string => `${low} to ${high}`,
    intervalIs: (low: string, high: string): string => `Interval: ${low} to ${high}.`,

    all: 'Your organisation',
    kit: 'Kit',
    kits: 'All kits',
    period: 'Period',
    periods: { '': 'All time', '3': 'Last 3 months', '12': 'Last 12 months' },
    means: {
      low: 'A candidate’s ratings depend heavily on who interviews them',
      tentative: 'Interviewers mostly agree, but not enough to settle a close call by ratings alone',
      reliable: 'Candidates get similar ratings regardless of who interviews them',
    } satisfies Record<Band, string>,
    // The two ends of the sentence above.
    sure: '.',
    unsure: ', but there are too few ratings to be sure.',
    levels: 'Clarify the rating descriptions',
    figures: 'Detailed statistics',
    alpha: 'Krippendorff’s alpha',
    icc: 'Intraclass correlation, single interviewer',
    iccMean: 'Intraclass correlation, mean of interviewers',
    unknown: 'not enough data',
    marks:
      'The markers show the conventional thresholds for alpha: 0.667 or more supports tentative ' +
      'conclusions, and 0.8 or more is considered reliable. For the correlations they are only a ' +
      'guide.',
    people: 'By interviewer',
    peopleAbout:
      'How far each interviewer rates above or below others for the same candidates. Neither is ' +
      'better, but a large gap may mean that they interpret the rating scale differently.',
    name: 'Name',
    ratings: 'Ratings',
    lean: 'Compared with others',
    leanIs: (difference: number, way: Way): string =>
      way === 'same' ? 'in line' : `${levels(difference)} ${way}`,
  },

  fairness: {
    title: 'Fairness',
    about: 'Whether groups of candidates are selected at similar rates.',
    position: 'Position',
    positions: 'All positions',
    this: 'This position',
    download: 'Download as CSV',
    thin: 'Not enough responses yet',
    silent:
      'Candidates are not shown the voluntary survey on sex and ethnicity. You can turn it on in ' +
      'the position’s settings.',
    toPosition: 'Open position',
    toPositions: 'Go to positions',
    group: 'Group',
    selected: 'Selected',
    of: (selected: number, n: number): string => `${selected} of ${n}`,
    rate: 'Selection rate',
    ratio: 'Impact ratio',
    highest: 'highest rate',
    below: 'below four-fifths',
    spans: 'The interval includes 0.8, so this may be due to chance.',
    leftOut: (n: number): string =>
      `${many(n, 'group is', 'groups are')} too small to show without identifying individuals.`,
    empty: (tables: readonly string[]): string =>
      `Not shown, because no group is large enough: ${listed(tables.map((one) => `“${one}”`))}.`,
    unknown: (n: number): string =>
      `${many(n, 'candidate', 'candidates')} did not respond and ${n === 1 ? 'is' : 'are'} not ` +
      'counted.',
    rule:
      'US federal agencies generally regard a ratio below four-fifths as evidence of adverse ' +
      'impact (29 CFR 1607.4 D). New York City’s Local Law 144 uses the same calculation and ' +
      'requires an independent audit; these tables do not replace that audit.',
  },
};
