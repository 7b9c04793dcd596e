// Every sentence of the pages, in one place, so that a translation is one file. Parameters are
// functions.
import type { InterviewState, Role, SignalName } from './api/types.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;

export const t = {
  product: 'Greenroom',
  title: (page: string): string => `${page} · Greenroom`,
  skip: 'Skip to content',
  loading: 'Loading…',
  retry: 'Try again',
  cancel: 'Cancel',
  close: 'Close',
  undo: 'Undo',
  toast: 'Notification',
  copy: 'Copy link',
  copyText: 'Copy',
  copied: 'Copied',
  linkHereOnly: 'This link only works on this computer.',
  linkHereHow: 'How to give others access (new tab)',
  linkWarns: (why: string): string =>
    `If their browser shows a security warning, ${why} explains why and what to do.`,
  copyByHand: 'Text selected. Press Ctrl+C (⌘C on a Mac) to copy it.',
  more: 'Show more',
  optional: 'optional',
  required: 'This field is required.',
  requestId: (id: string): string => `Request ID: ${id}`,
  whatToDo: 'How to fix this',

  nav: {
    label: 'Main',
    today: 'Today',
    waiting: 'open tasks',
    positions: 'Positions',
    kits: 'Kits',
    agreement: 'Interviewer agreement',
    fairness: 'Fairness',
    progress: 'Progress',
    facts: 'CV consistency',
    audit: 'Audit log',
    calibrations: 'Calibrations',
    people: 'People',
    signIn: 'Sign in',
    signOut: 'Sign out',
    account: (name: string): string => `Account menu for ${name}`,
    theme: 'Theme',
    themes: { system: 'System', light: 'Light', dark: 'Dark' },
    keyboard: 'Keyboard shortcuts',
    ownAccount: 'Account',
    data: 'Your data',
    privacy: 'Data protection',
    jobs: 'Practise for a job',
    guide: 'Practice guide',
    operation: 'System status',
  },

  roles: {
    admin: 'Admin',
    manager: 'Manager',
    interviewer: 'Interviewer',
    candidate: 'Candidate',
    observer: 'Observer',
    service: 'Service account',
  } satisfies Record<Role, string>,

  rolesAbout: {
    admin: 'Manages people and the server.',
    manager: 'Reviews submitted scorecards and makes hiring decisions.',
    interviewer: 'Runs structured interviews.',
    candidate: 'Practises and takes part in interviews.',
    observer: 'Watches interviews without rating.',
    service: 'For API clients. Uses tokens and cannot sign in.',
  } satisfies Record<Role, string>,

  errors: {
    unknown: 'Something went wrong on this page. Reload it; what you typed is saved.',
    summary: (n: number): string =>
      n === 1 ? 'Please correct 1 field.' : `Please correct ${n} fields.`,
    chunk:
      'Part of this page could not be loaded. Greenroom may have been updated, or you may be ' +
      'offline. Reload the page to continue.',
    reload: 'Reload page',
    badEmail: 'Enter an email address such as name@example.org.',
    noCookies: 'Your browser did not store the session. Allow cookies for this site and try again.',
    noCookiesInClear:
      'Your password is correct, but your browser will not store the session because this page ' +
      'was loaded over HTTP. Use this server’s https:// address.',
  },

  password: {
    label: 'Password',
    show: 'Show password',
    hide: 'Hide password',
    about: 'At least 8 characters.',
    short: (missing: number): string =>
      `Add at least ${many(missing, 'more character', 'more characters')}.`,
  },

  consent: {
    title: 'Consent to transcription',
    link: (name: string): string => `Show ${name}’s invitation link`,
    linkLabel: (name: string): string => `Link for ${name} (this interview only)`,
    noLink: (name: string): string => `${name} has an account and does not need a link.`,
  },

  states: {
    scheduled: 'Scheduled',
    lobby: 'Not started',
    live: 'In progress',
    finished: 'Finished',
    cancelled: 'Cancelled',
  } satisfies Record<InterviewState, string>,

  room: {
    fallbackTitle: 'Interview',
    start: 'Start',
    starting: 'Starting…',
    answerLabel: 'Your answer',
    words: (n: number): string => many(n, 'word', 'words'),
    draftKept: 'Saved on this device',
    draftLost: 'This browser cannot save drafts. Do not reload before you submit.',
    submit: 'Submit answer',
    queued: 'Your answer is saved on this device and will be sent when the connection is restored.',
    empty: 'Enter an answer first.',
    tooLong: 'This answer is too long. Shorten it and try again.',
    questionTooLong: 'This question is too long. Shorten it and try again.',
    full: 'Too many answers are waiting to be sent. Wait for the connection to be restored.',
    skip: 'Skip question',
    finish: 'Finish',
    finishing: 'Finishing…',
    making: 'Preparing your report',
    makingAbout: 'This takes a few seconds. The report opens automatically.',
    toReport: 'Open report',
    cancelled: 'This interview was cancelled.',
    logTitle: 'Transcript',
    logLabel: 'Transcript of questions and answers',
    logEmpty: 'Questions and answers appear here.',
    asked: 'Question',
    anAnswer: 'Answer',
    said: 'Spoken',
    newLines: (n: number): string => `${n} new ↓`,
    questionLive: (n: number, of: number, text: string): string =>
      `Question ${n} of ${of}: ${text}`,
    hint: 'Hint',
    otherWords: 'In other words',
    writtenBy: (model: string): string => `Written by a language model (${model}); it may be wrong.`,
    unsent: 'not sent yet',
  },

  link: {
    connecting: 'Connecting…',
    open: 'Connected',
    again: 'Reconnecting…',
    lost: 'Connection lost. You can keep writing; nothing will be lost.',
    inSeconds: (s: number): string => `Retrying in ${s} s.`,
    retryNow: 'Retry now',
    resumed: 'Reconnected. You did not miss anything.',
    resumedMissed: (n: number): string => `Reconnected. ${many(n, 'update', 'updates')} received.`,
    waiting: (n: number): string => `${many(n, 'message', 'messages')} waiting to be sent.`,
    removed: 'You were removed from this interview.',
    deleted: 'This practice was deleted.',
    session_ended: 'You have been signed out. What you typed is saved on this device.',
    not_found:
      'This interview does not exist, or you are not a participant. Ask the organiser to add you.',
  },

  signals: {
    content: 'Content',
    structure: 'Structure',
    ownership: 'Ownership',
    quantified_evidence: 'Quantified evidence',
    specificity: 'Specificity',
    trade_off: 'Trade-offs',
    causal: 'Reasoning',
    relevance: 'Relevance',
    filler_rate: 'Filler words',
    words_per_minute: 'Pace',
    pause_share: 'Pauses',
    length_words: 'Length',
    consistency: 'Consistency',
    wording: 'Wording',
  } satisfies Record<SignalName | 'consistency' | 'content' | 'wording', string>,

  // Labels for measurements that have no meter.
  measurements: {
    articulation_rate: 'Pace without pauses',
    speech_rate: 'Pace with pauses',
    categorical_index: 'Analytical style',
    distinct_per_minute: 'Distinct words per minute',
    fluent_share: 'Share of fluent speech',
    group_rate: 'Use of “we”',
    self_rate: 'Use of “I”',
    hedge_rate: 'Hedging words',
    like_rate: 'Use of “like”',
    um_rate: 'Use of “um”',
    tic_rate: 'Filler phrases',
    repair_rate: 'Self-corrections',
    mean_length_of_run: 'Average stretch between pauses',
    pause_rate: 'Pause frequency',
    type_token_ratio: 'Vocabulary variety',
    word_length: 'Average word length',
  } as Record<string, string>,

  per100: 'per 100 words',
  ofMax: (max: number): string => `of ${max}`,

  analysis: {
    of100: 'out of 100',
    pending: 'The analysis will appear once it is released.',
    signal: 'Signal',
    textOf: 'Answer',
    mark: 'Highlight evidence for',
    markNone: 'None',
    marks: (n: number): string => `${many(n, 'match', 'matches')} in total`,
    noEvidence: 'This answer has no evidence for this signal.',
    rule: 'Rule',
    weak: 'Could be stronger',
    whyWeak: 'Why is this sentence underlined?',
    answered: {
      clear: 'Addresses the question',
      // Questions: these two have the lowest precision thresholds.
      partial: 'Is part of the question still unanswered?',
      declined: 'Does this address the question?',
    },
    met: 'Addressed',
    missed: 'Not addressed',
    next: 'Next step',
    legend: 'Key to the sentence labels',
  },

  missing: {
    title: 'Page not found',
    about: 'The address may be mistyped, or you may not have access to this page.',
    home: 'Go to the home page',
  },

  keys: {
    title: 'Keyboard shortcuts',
    about: 'Single-key shortcuts work outside text fields.',
    single: 'Enable single-key shortcuts',
    help: 'Show keyboard shortcuts',
    palette: 'Open the command palette',
    home: 'Go to the home page',
    people: 'Go to people',
    progress: 'Go to progress',
    facts: 'Go to CV consistency',
    audit: 'Go to the audit log',
    calibrations: 'Go to calibrations',
    operation: 'Go to system status',
    report: 'Go to the report',
    answer: 'Go to the answer box',
    submit: 'Submit the answer',
    theme: 'Switch between light and dark theme',
    print: 'Print this page',
    nextLine: 'Go to the next line',
    lineBefore: 'Go to the previous line',
    nextAnswer: 'Go to the next answer',
    answerBefore: 'Go to the previous answer',
    share: 'Share the report',
    signOut: 'Sign out',
    then: 'then',
  },

  model: {
    open: 'Possibly unanswered',
    strong: 'Strengths',
    read: (model: string): string =>
      `Reviewed by a language model (${model}). The review may be wrong and does not affect the ` +
      'score.',
    announced: (model: string): string =>
      `Each answer is also sent to a language model (${model}) chosen by this server’s ` +
      'administrator.',
  },

  palette: {
    title: 'Commands',
    label: 'Find a command',
    search: 'Search',
    searchLabel: 'Find a name or a command',
    none: 'No matching commands.',
    count: (n: number): string => many(n, 'command', 'commands'),
  },
};

// A machine name in words, for names that are newer than this page.
export function plain(name: string): string {
  const words = name.replace(/[._-]+/g, ' ').trim();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

export function signalName(name: string): string {
  return (t.signals as Record<string, string>)[name] ?? t.measurements[name] ?? plain(name);
}
