// Screen text of the live room that candidates and staff both see.
const LIST = new Intl.ListFormat('en');
const are = (people: readonly string[]): string =>
  `${LIST.format(people)} ${people.length === 1 ? 'is' : 'are'}`;

export const live = {
  lobby: {
    ready: 'Ready to join?',
    upcoming: 'Your interview',
    byPhone: 'Your phone interview',
    onSite: 'Your on-site interview',
    waitingTitle: 'Waiting for an interviewer',
    waiting: 'You will join automatically when an interviewer does. Keep this page open.',
    early: 'You are early. You can close this page and come back shortly before the start.',
    late: 'Your interview is running late. If no one joins, contact the person who invited you.',
    with: (people: readonly string[]): string => `With ${LIST.format(people)}`,
    observer: (name: string): string => `${name} (observer)`,
    inCall: (people: readonly string[]): string => `${are(people)} in the call`,
    running: 'The interview is in progress.',
    left: 'You left the interview. You can join again.',
    checkDevices: 'Check camera and microphone',
    more: 'More options',
    test: 'Test your connection',
  },

  join: {
    call: 'Join interview',
    useCall: 'Use the built-in call',
    withoutCall: 'Join without audio or video',
    site: 'Open interview page',
    guide: 'Open guide and scorecard',
    callsOff: 'This server cannot host calls. Questions, chat and the code pad still work.',
  },

  consent: {
    label: 'Transcribe what I say',
    about: 'Optional. No audio or video is recorded. Chat and code are kept either way.',
    details: 'Details',
    given: 'You have agreed to transcription.',
    declined: 'You have declined transcription.',
    unread: 'The consent request could not be loaded. You are not transcribed until it is.',
    unsaved: (why: string): string => `Your choice about transcription was not saved. ${why}`,
    noTyping: 'Typed answers are off, because you declined to have your answers stored.',
  },

  header: {
    home: 'Open the home page in a new tab',
    elapsed: (passed: number, planned: number | null): string =>
      planned === null ? `${passed} min` : `${passed} of ${planned} min`,
    notStarted: 'Not started',
    transcribing: 'Transcribing',
    notTranscribing: 'Not transcribing',
  },

  stage: {
    label: 'Stage',
    elsewhere: 'The call takes place in another app.',
    noCall: 'This page is not connected to a call.',
    joinCall: 'Join call',
    inLobby: (people: readonly string[]): string => `${are(people)} here, but not in the call`,
    question: (n: number): string => `Question ${n}`,
    ended: 'The interview has ended.',
  },

  controls: {
    pad: 'Code pad',
    closePad: 'Close code pad',
    more: 'More',
    leave: 'Leave interview',
    panel: (unread: number): string => (unread > 0 ? `Side panel, ${unread} unread` : 'Side panel'),
    chat: (unread: number): string => (unread > 0 ? `Chat, ${unread} unread` : 'Chat'),
    transcribeOn: 'Turn on transcription',
    transcribeOff: 'Turn off transcription',
    type: 'Type an answer',
    transcript: 'Show transcript',
    pause: 'Pause transcription',
    resume: 'Resume transcription',
  },

  panel: {
    label: 'Side panel',
    close: 'Close side panel',
    answer: 'Answer',
    transcript: 'Transcript',
    chat: 'Chat',
    unread: (n: number): string => `${n} unread`,
  },

  chat: {
    log: 'Chat messages',
    empty: 'Everyone in the interview can read the chat. It is kept with the interview.',
    label: 'Message',
    placeholder: 'Message everyone',
    how: 'Enter sends. Shift+Enter starts a new line.',
    send: 'Send message',
    sending: 'Sending…',
    tooLong: 'This message is too long. Split it, or use the code pad.',
    full: 'Too many messages are waiting to be sent. Wait for the connection to be restored.',
    from: (name: string, text: string): string => `Message from ${name}: ${text}`,
  },

  you: 'You',
  unknown: 'A participant',
};
