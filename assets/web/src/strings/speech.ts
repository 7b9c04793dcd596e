// The sentences around speaking: the microphone, what is heard, and what is wrong with either.

export const speech = {
  key: 'Start or stop speaking',

  asking: 'Starting the microphone. Allow access if your browser asks.',
  behind: (seconds: number): string =>
    `Listening. The transcript is ${seconds} seconds behind; nothing is lost.`,
  finishing: 'Transcribing your last words…',
  waits: 'Your answer will be sent once transcription finishes. Start typing to edit it first.',
  withoutRest: 'Send without waiting',
  unread:
    'Your last words could not be transcribed, so the answer was not sent. Type the missing ' +
    'part, then press Done.',
  finished: 'Finished? Press Done, or keep talking.',
  begun: 'Listening.',
  ended: 'The microphone is off.',
  level: 'Microphone level',

  // For admins, where the server cannot listen.
  gone: 'Connection lost. Keep talking; your speech is saved on this device.',
  goneKept:
    'Connection lost. Your speech is saved on this device and will be transcribed when the ' +
    'connection is restored. Keep this page open.',
  bannerGone: 'Connection lost.',
  full:
    'The connection has been down too long to save more speech. What you have said so far is ' +
    'saved. Keep this page open, or type instead.',
  manyCorrections:
    'Too many changes are waiting to be sent. Wait for the connection to be restored.',
  lost:
    'The microphone was disconnected. Reconnect it and continue speaking. What you have said so ' +
    'far is saved.',
  interrupted: 'The microphone was interrupted. Start it again; what you said before is saved.',

  insecure:
    'Browsers only allow microphone access over HTTPS or on localhost. Ask your admin for this ' +
    'server’s https:// address.',
  oldBrowser: 'This browser does not support speech input. Try a newer browser.',
  oldPage: 'Speech input failed to load. Reload the page and try again.',
  // By the names that browsers give.
  faults: {
    NotAllowedError:
      'Microphone access is blocked. Allow it using the icon in your browser’s address bar, then ' +
      'try again.',
    NotFoundError: 'No microphone was found. Connect one and try again.',
    NotReadableError:
      'The microphone is not responding. Close any other app that is using it, then try again.',
    other: 'The microphone could not be started. Check that it is connected and try again.',
  } as { other: string } & Record<string, string>,
};
