// Text of the scorecard form, and of the notes and ticks that it shows.
export const scorecardText = {
  ratings: 'Rating and evidence',
  showScales: 'Show rating scales',
  hideScales: 'Hide rating scales',
  level: (n: number, anchor: string): string => `${n}: ${anchor}`,
  evidencePlaceholder: 'Evidence for your rating',
  useNotes: 'Use my notes',
  useNotesNamed: (name: string): string => `Use my notes as evidence: ${name}`,
  notes: 'Your notes',
  notesOn: (question: string): string => `Your notes on “${question}”`,
  addNote: 'Add a note',
  moreQuestions: (n: number): string => (n === 1 ? '1 more question' : `${n} more questions`),
  fewerQuestions: 'Fewer questions',
  otherNotes: 'Other notes',
  noQuestion: 'No question was asked on this.',
  sharedNote: 'Shared',
  notesUnread: 'Your notes from the interview could not be loaded.',
  points: 'Key points heard',
  pointsOf: (name: string): string => `Key points heard: ${name}`,
  morePoints: (n: number): string => `${n} not ticked`,
  fewerPoints: 'Show fewer',
  summaryPlaceholder: 'Your main reasons, in a few sentences',

  noLevel: 'Choose a rating or “Not assessed”.',
  noEvidence: 'Add evidence for your rating.',
  noRecommendation: 'Choose your recommendation.',
  missing: (n: number): string => (n === 1 ? '1 item is missing.' : `${n} items are missing.`),
  submit: 'Submit scorecard',
  submitTitle: 'Submit your scorecard?',
  submitAbout:
    'Afterwards you can amend it, but not edit it. Your colleagues see it and your notes once ' +
    'they have submitted theirs.',
  submitMarksHeld: 'This also marks the interview as held.',
  notMarkedHeld: (cause: string): string =>
    `Your scorecard is submitted, but the interview was not marked as held. ${cause}`,
  submitEarly: (when: string): string => `This interview has not started. It is on ${when}.`,

  more: 'More actions',
  addPrivateNote: 'Add a private note',
  print: 'Print',
  record: 'Transcript',
  recordWithCode: 'Transcript and code',
};
