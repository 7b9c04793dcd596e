// Every sentence of the pages about positions, their candidates and appointments.
import type { Letter, Outcome } from '../api/hiring.ts';
import type { Stand } from '../positions/standing.ts';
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

const STANDS: Record<Stand, string> = {
  none: 'Not scheduled',
  ahead: 'Scheduled',
  live: 'In progress',
  cards: 'Awaiting scorecards',
  decide: 'Awaiting decision',
  decided: 'Decided',
  cancelled: 'Cancelled',
};

export const positions = {
  title: 'Positions',
  one: 'Position',
  about: 'Your open positions, their candidates and next steps.',
  add: 'New position',
  emptyTitle: 'No open positions',
  emptyAbout: 'Create a position to track its candidates, interviews and decision makers.',
  candidates: (n: number): string => (n === 0 ? 'No candidates' : many(n, 'candidate', 'candidates')),
  cardsMissing: (n: number): string => many(n, 'scorecard outstanding', 'scorecards outstanding'),
  open: 'Open',
  closedOn: (when: string): string => `Closed on ${when}`,
  closedOnes: 'Closed positions',
  kit: (title: string, version: number): string => `Kit: ${title}, version ${version}`,
  noKit: 'No kit',
  all: 'All positions',
  meanwhile:
    'Someone else changed this after you opened it. Save again to overwrite their changes, or ' +
    'cancel to review them first.',
  missing: 'This position does not exist, or you do not have access to it.',

  fresh: {
    title: 'New position',
    name: 'Title',
    kit: 'Kit',
    choose: 'Choose a kit',
    practice:
      'Candidates can practise with this kit, so they may know its questions. For hiring, ' +
      'publish a custom kit.',
    result: (minutes: number, n: number): string =>
      `The position starts with one ${minutes}-minute round that assesses ` +
      `${many(n, 'competency', 'competencies')}. You can change this at any time.`,
    noKits: 'A position needs a kit, which defines the questions and how answers are rated.',
    toKits: 'Go to kits',
    round: 'Interview',
    create: 'Create position',
    creating: 'Creating…',
  },

  step: {
    label: 'Next step',
    interviewersAct: 'Choose interviewers',
    candidates: 'Add the people who applied.',
    candidatesAct: 'Add candidates',
    schedule: (n: number, name: string): string =>
      n === 1 ? `${name} is not scheduled yet.` : `${n} candidates are not scheduled yet.`,
    scheduleAct: (name: string): string => `Schedule ${name}`,
    cards: (n: number, name: string): string =>
      `Scorecards are outstanding for ${n === 1 ? name : `${n} candidates`}.`,
    cardsAct: 'View outstanding scorecards',
    decide: (n: number, name: string): string =>
      n === 1 ? `All scorecards for ${name} are in.` : `${n} candidates are awaiting a decision.`,
    decideAct: (name: string): string => `Decide on ${name}`,
    ahead: (name: string, when: string): string => `The next interview is with ${name}, ${when}.`,
    late: (name: string, when: string): string =>
      `The interview with ${name} was scheduled for ${when} and has not started.`,
    live: (name: string): string => `The interview with ${name} is in progress.`,
    aheadUntimed: (name: string): string => `The next interview is with ${name}.`,
    aheadAct: 'Open interview',
    offered:
      'No candidate is waiting for you, and there is an offer. Close the position once it is filled.',
    passed: (n: number, name: string): string =>
      `${n === 1 ? `${name} has` : `${n} candidates have`} passed the last round. Make a final ` +
      'decision, or add a round.',
    addRound: 'Add another round',
    done: 'No candidate is waiting for you, and there is no offer yet.',
  },

  people: {
    title: 'Candidates',
    add: 'Add candidates',
    none: 'No candidates yet.',
    search: 'Search by name or email',
    found: (n: number, of: number): string => `${n} of ${many(of, 'candidate', 'candidates')}`,
    interview: 'Interview',
    // How far an interview is, and what came of it.
    stand: (stand: Stand, decision: Outcome | null): string =>
      stand === 'decided' && decision ? OUTCOMES[decision] : STANDS[stand],
    // What is left of former candidates may have other words.
    outcome: (name: string): string => (OUTCOMES as Record<string, string>)[name] ?? plain(name),
    cards: (submitted: number, due: number): string => `${submitted} of ${due} scorecards`,
    contested: (n: number): string => many(n, 'passage disputed', 'passages disputed'),
    room: 'Open',
    roomOf: (name: string, round: string): string => `Open interview with ${name}, ${round}`,
    debrief: 'Debrief',
    debriefOf: (name: string, round: string): string => `Debrief for ${name}, ${round}`,
    schedule: 'Schedule',
    scheduleNamed: (name: string): string => `Schedule an interview with ${name}`,
    scheduleMore: 'Schedule another interview',
    change: (round: string): string => `Schedule and emails: ${round}`,
    more: 'More',
    moreOf: (name: string): string => ` actions for ${name}`,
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
    of: (position: string): string => `Candidates for ${position}`,
    back: 'Back to position',
    few: 'Select two to five candidates on the position page to compare them.',
    rule:
      'Candidates are sorted by name. There are no totals, averages or rankings: read each ' +
      'rating together with its evidence.',
    competency: 'Competency',
    whole: { stage: 'Stage', recommendations: 'Recommendations' },
    unrecommended: 'No recommendations yet.',
    differs:
      'These candidates were rated with different kits. Their rating scales differ, so they ' +
      'cannot be compared.',
    version: (title: string, version: number, names: readonly string[]): string =>
      `${title}, version ${version}: ${all(names)}`,
    noKit: 'None of these interviews used a kit, so there is nothing to compare.',
    noInterview: 'No completed interviews yet.',
    shut: 'You cannot view these scorecards.',
    nobody: 'Not rated.',
    evidence: 'Evidence',
    evidenceOf: (name: string, competency: string): string => ` for ${name}, ${competency}`,
    by: (rater: string, round: string): string => `${rater}, ${round}`,
  },

  adding: {
    title: 'Add candidates',
    name: 'Name',
    email: 'Email',
    one: 'Add one',
    several: 'Add multiple',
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

  rounds: {
    title: 'Rounds and coverage',
    edit: 'Edit rounds',
    competency: 'Competency',
    minutes: (n: number): string => `${n} minutes`,
    nobodyYet: 'Unassigned',
    notHere: 'Not in this round',
    noKit: 'This position has no kit, so there is nothing to rate.',
    round: (n: number): string => `Round ${n}`,
    name: 'Title',
    length: 'Minutes',
    badMinutes: 'Enter a whole number of minutes.',
    competencies: 'Competencies to assess',
    interviewers: 'Interviewers',
    kit: 'Kit',
    up: 'Move up',
    down: 'Move down',
    moveNamed: (way: string, title: string): string => `${way}: ${title}`,
    moved: (title: string, n: number): string => `${title} is now round ${n}.`,
    add: 'Add a round',
    remove: 'Remove this round',
    removeNamed: (title: string): string => `Remove this round: ${title}`,
    save: 'Save rounds',
    saving: 'Saving…',
    saved: 'Rounds saved.',
  },

  pick: {
    search: 'Find a colleague',
    none: 'No matching colleagues.',
    nobody: 'There are no interviewers yet. An admin can add them under People.',
    chosen: (names: readonly string[]): string => `Selected: ${all(names)}`,
  },

  settings: {
    title: 'Position settings',
    edit: 'Edit',
    editLabel: 'Edit position settings',
    retention: 'Days to keep candidate data after closing',
    retentionAbout: 'Leave empty to use the retention rule for live interviews.',
    badDays: 'Enter a whole number of days, or leave this empty.',
    goesAfter: (days: number): string =>
      `Candidate data is deleted ${many(days, 'day', 'days')} after the position is closed.`,
    goesOn: (when: string): string => `Candidate data will be deleted on ${when}.`,
    goesByRule: 'Candidate data follows the retention rule for live interviews.',
    asks: 'Ask candidates about sex and ethnicity in a separate, voluntary survey',
    asksAbout:
      'Individual responses are never shown. They are only counted for groups that are large ' +
      'enough.',
    asked: 'Candidates are shown the voluntary survey on sex and ethnicity.',
    notAsked: 'Candidates are not asked about sex and ethnicity.',
    save: 'Save',
    saved: 'Saved.',
    close: 'Close position',
    closeTitle: (title: string): string => `Close ${title}?`,
    closeAbout:
      'Upcoming interviews are cancelled, and you can no longer add or schedule candidates. ' +
      'This cannot be undone.',
    closeGoes: (n: number, when: string): string =>
      `All data about its ${many(n, 'candidate', 'candidates')} will be deleted on ${when}.`,
    closeGoesByRule: (n: number): string =>
      `Data about its ${many(n, 'candidate', 'candidates')} follows the retention rule for live ` +
      'interviews.',
    closeNamed: (title: string): string => `Close ${title}`,
    closed: (title: string): string => `${title} was closed.`,
  },

  appointment: {
    title: 'Schedule an interview',
    candidate: 'Candidate',
    waiting: 'Not yet scheduled',
    others: 'Other candidates',
    round: 'Round',
    date: 'Date',
    time: 'Time',
    zone: 'Time zone or city',
    minutes: 'Minutes',
    place: 'Video call link',
    placeAbout: 'Greenroom does not provide audio or video calls.',
    interviewers: 'Interviewers',
    needInterviewer: 'Choose at least one interviewer.',
    over: 'This time is in the past.',
    badZone: 'Choose a time zone from the list.',
    badMinutes: 'Enter a whole number of minutes.',
    badPlace: 'Paste the full link, starting with “https”.',
    there: (when: string, where: string): string => `${when} in ${where}`,
    here: (when: string, where: string): string => `Your time (${where}): ${when}`,
    skipped: (typed: string, taken: string): string =>
      `The clocks go forward that day, so ${typed} does not exist. ${taken} is used instead.`,
    repeated: (typed: string): string =>
      `The clocks go back that day, so ${typed} occurs twice. The earlier time is used.`,
    schedule: 'Schedule',
    scheduling: 'Scheduling…',
    changeTitle: (name: string): string => `Interview with ${name}`,
    told: (names: readonly string[]): string =>
      `If you make changes, these people need to be notified: ${all(names)}.`,
    move: 'Reschedule',
    moving: 'Rescheduling…',
    cancel: 'Cancel interview',
    cancelAsk: (name: string, when: string): string =>
      `Cancel the interview with ${name}, ${when}?`,
    cancelAbout: 'This cannot be undone, but you can schedule a new interview.',
    keep: 'Keep interview',
    cancelling: 'Cancelling…',
  },

  letters: {
    made: (name: string): string => `The interview with ${name} is scheduled.`,
    moved: (name: string): string => `The interview with ${name} was rescheduled.`,
    cancelled: (name: string): string => `The interview with ${name} was cancelled.`,
    title: 'Emails',
    mail: {
      off: 'Email is not set up on this server. Copy the text and send it yourself.',
      none: 'There is no record of an email to this person. Copy the text and send it yourself.',
      waiting: 'The email is queued.',
      sent: 'The email was sent.',
      failed: 'The email could not be sent. Copy the text and send it yourself.',
    } satisfies Record<Letter['mail'], string>,
    why: (why: string): string => `Reason: ${why}`,
    to: (name: string, email: string): string => `${name}, ${email}`,
    subject: (subject: string): string => `Subject: ${subject}`,
    text: (name: string): string => `Email to ${name}`,
    write: 'Open in email app',
    writeTo: (name: string): string => `Open in email app: email to ${name}`,
    copyTo: (name: string): string => `Copy email to ${name}`,
    none: (names: readonly string[]): string =>
      `The lead interviewer can see the emails. People to notify: ${all(names)}.`,
    again:
      'You can find these emails again until the interview starts: select “More” next to the ' +
      'candidate, then “Schedule and emails”.',
    calendar: 'Download calendar file',
    next: (name: string): string => `Schedule ${name} next`,
    done: 'Done',
  },

  waiting: {
    title: 'Outstanding scorecards',
    about: 'Scorecards that are due and have not been submitted.',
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

  calendar: {
    title: 'Your calendar',
    hint: 'Subscribe to your interviews in a calendar app',
    about:
      'Add this link to your calendar app, which then updates automatically. The feed contains ' +
      'no names, and you can revoke the link at any time.',
    make: 'Create calendar link',
    link: 'Calendar link',
    revoke: 'Revoke calendar link',
    revokeTitle: 'Revoke the calendar link?',
    revokeAbout:
      'Subscribed calendars stop receiving updates. You can create a new link afterwards.',
    revoked: 'Calendar link revoked.',
  },
};
