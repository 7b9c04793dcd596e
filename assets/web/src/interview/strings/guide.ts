// Screen text of the live room that only staff see: the briefing, the guide and the wrap-up.
const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;

export const guide = {
  briefing: {
    questions: 'Questions',
    join: 'Join the interview',
    where: { call: 'in the call', page: 'here', absent: 'not here yet' },
    transcribe: 'Only after the candidate has agreed. No audio or video is recorded.',
    held: 'Mark as held',
    past: 'The scheduled time has passed. If the interview took place elsewhere, mark it as held.',
  },

  consent: {
    given: (name: string): string => `${name} has agreed to transcription.`,
    declined: (name: string): string => `${name} has declined transcription, so take notes.`,
    open: (name: string): string =>
      `${name} has not answered the consent request. Typed answers are stored unless they decline.`,
    on: (name: string): string => `${name} is being transcribed.`,
    off: (name: string): string =>
      `${name} has agreed, but is muted, absent or has transcription turned off.`,
  },

  transcription: 'Transcription',
  language: 'Spoken language',

  tabs: { guide: 'Guide', scorecard: 'Scorecard', cv: 'CV' },

  start: {
    button: 'Start interview',
    title: 'Not started yet',
    automatic: 'The interview starts when the candidate joins the call.',
    manual: 'Start when everyone is ready.',
    earlyTitle: 'Start ahead of time?',
    early: (when: string): string =>
      `This interview is scheduled for ${when}. While it is in progress, it cannot be rescheduled.`,
    now: 'Start now',
    started: 'The interview has started.',
    undo: 'Undo start',
    undone: 'The start was undone.',
  },

  invitation: 'Invitation link',
  introduction: 'Introductions',
  first: 'Ask the first question',
  firstIs: (text: string): string => `First question: ${text}`,
  nothingPlanned: 'No questions are planned.',
  covered: 'Seems covered',
  coveredCount: (n: number, of: number): string =>
    n === 0
      ? `${of} planned. Those that seem covered get a tick.`
      : `${n} of ${of} ${n === 1 ? 'seems' : 'seem'} covered`,
  nextCovered: 'The next question seems covered already.',
  next: 'Next question',
  own: 'Ask a question',
  position: (n: number, of: number): string => `${n} of ${of}`,
  pace: (left: number): string =>
    left > -1 ? `${Math.max(0, Math.ceil(left))} min left` : `${Math.floor(-left)} min over`,
  followUp: (text: string): string => `Follow-up: ${text}`,
  probes: (n: number): string => many(n, 'follow-up question', 'follow-up questions'),
  yours: 'assigned to you',
  noKit: 'The question kit could not be loaded.',
  asksFor: (wishes: string): string => `Requested adjustments: ${wishes}`,
  earlier: 'These are your notes on an earlier question.',
  toCurrent: 'Go to current question',

  all: {
    title: 'All questions',
    back: 'Back to the guide',
    asked: 'Asked',
    notesOn: (text: string): string => `Notes on: ${text}`,
    notes: 'Notes',
    skip: 'Skip current question',
  },
  ask: 'Ask',
  askNamed: (text: string): string => `Ask: ${text}`,
  asked: 'Asked',
  askedNamed: (text: string): string => `Asked: ${text}`,

  wrapUp: {
    button: 'Wrap up',
    title: 'Wrap-up',
    about: 'Invite the candidate’s questions and explain the next steps. The call stays open.',
  },

  end: {
    button: 'End interview',
    title: 'End the interview for everyone?',
    about:
      'This ends the call for everyone, including the candidate, and cannot be undone. Your ' +
      'scorecard is next.',
    aboutOffline: 'This cannot be undone. Your scorecard is next.',
    left: (n: number): string =>
      `${many(n, 'planned question was', 'planned questions were')} not opened in the guide.`,
    notFound: (n: number): string =>
      `${many(n, 'planned question was', 'planned questions were')} not found in the transcript.`,
    leave: 'Leave without ending',
    confirm: 'End for everyone',
    pending: 'Ending the interview…',
  },

  keys: {
    own: 'Write your own question',
    note: 'Write a note',
    card: 'Go to the scorecard',
  },
};
