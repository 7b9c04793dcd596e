// Every sentence of the pages about positions, their candidates and appointments.
import type { Outcome } from '../api/hiring.ts';
import { plain } from '../strings.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;
const listing = new Intl.ListFormat('en', { type: 'conjunction' });
const all = (names: readonly string[]): string => listing.format(names);

const OUTCOMES: Record<Outcome, string> = {
  advance: 'Next round',
  hold: 'On hold',
  decline: 'Rejected',
  offer: 'Offer',
};

export const positions = {
  title: 'Positions',
  one: 'Position',
  add: 'New position',
  emptyTitle: 'No open positions',
  closedOn: (when: string): string => `Closed on ${when}`,
  missing: 'This position does not exist, or you do not have access to it.',

  people: {
    add: 'Add candidates',
    interview: 'Interview',
    // What is left of former candidates may have other words.
    outcome: (name: string): string => (OUTCOMES as Record<string, string>)[name] ?? plain(name),
    cards: (submitted: number, due: number): string => `${submitted} of ${due} scorecards`,
    contested: (n: number): string => many(n, 'passage disputed', 'passages disputed'),
    debriefOf: (name: string, round: string): string => `Debrief for ${name}, ${round}`,
    record: { html: 'Print summary', json: 'Export as JSON', csv: 'Export as CSV' },
    remove: 'Remove candidate',
    removeTitle: (name: string, position: string): string => `Remove ${name} from ${position}?`,
    removeAbout: (name: string): string =>
      `${name} will no longer be a candidate for this position. You can add them again later.`,
    removeNamed: (name: string): string => `Remove ${name}`,
    removed: (name: string): string => `${name} was removed.`,
    gone: (n: number): string =>
      `${many(n, 'candidate was', 'candidates were')} erased at the end of the retention period. ` +
      'Only these totals remain:',
  },

  compare: {
    act: (n: number): string => `Compare ${n} candidates`,
    title: 'Compare candidates',
    back: 'Back to position',
    few: 'Select two to five candidates on the position page to compare them.',
    rule:
      'Candidates are sorted by name. There are no totals, averages or rankings: read each ' +
      'rating together with its evidence.',
    whole: { stage: 'Stage', recommendations: 'Recommendations' },
    unrecommended: 'No recommendations yet.',
    differs:
      'These candidates were rated with different kits. Their rating scales differ, so they ' +
      'cannot be compared.',
    version: (title: string, version: number, names: readonly string[]): string =>
      `${title}, version ${version}: ${all(names)}`,
    noInterview: 'No completed interviews yet.',
    shut: 'You cannot view these scorecards.',
    nobody: 'Not rated.',
    by: (rater: string, round: string): string => `${rater}, ${round}`,
  },

  adding: {
    title: 'Add candidates',
    name: 'Name',
    email: 'Email',
    lines: 'Candidates',
    linesAbout:
      'One candidate per line: name, email. You can paste from a spreadsheet or an email client.',
    add: 'Add',
    busy: 'Adding…',
    done: 'Done',
    addedOne: (name: string): string => `${name} was added.`,
    knownOne: (name: string): string => `${name} is already a candidate.`,
    added: (n: number): string => `${many(n, 'candidate', 'candidates')} added.`,
    known: (n: number): string => `${many(n, 'was', 'were')} already on the list.`,
    wrong: (n: number): string =>
      `${many(n, 'row', 'rows')} could not be imported. Correct ${n === 1 ? 'it' : 'them'} in ` +
      'the list and try again.',
    wrongLine: (line: number, text: string, detail: string): string =>
      `Line ${line}, “${text}”: ${detail}`,
  },

  appointment: {
    over: 'This time is in the past.',
    badMinutes: 'Enter a whole number of minutes.',
  },

  waiting: {
    title: 'Outstanding scorecards',
    line: (rater: string, candidate: string, round: string): string =>
      `${rater}: ${candidate}, ${round}`,
    none: 'All scorecards have been submitted.',
    label: 'Reminder message',
    reminder: (lines: readonly string[]): string =>
      'Hello,\n\nThe following scorecards are outstanding. Please complete yours today, while ' +
      `the interview is fresh in your mind:\n\n${lines.join('\n')}\n\nThank you!`,
    more: (n: number): string =>
      `${many(n, 'more candidate is', 'more candidates are')} awaiting scorecards.`,
  },
};
