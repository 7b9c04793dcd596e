// The text of the dialog that imports a transcript or a recording.
const lines = (count: number): string => (count === 1 ? '1 line' : `${count} lines`);

// The first words of a long text.
const start = (text: string): string => text.replace(/^(.{120}\S{0,20}).+/su, '$1…');

const LOST = 'The server no longer has this recording. Choose the file again.';

export const transcripts = {
  open: 'Import a transcript or recording',
  about:
    'For an interview that was held in Teams, Zoom or Meet. Import it only if everyone agreed ' +
    'to be transcribed. The text is stored, the file is not.',
  file: 'Transcript or recording',
  fileAbout:
    'A transcript as WebVTT (.vtt), SRT or Word (.docx), or up to two hours of MP3, M4A, MP4, ' +
    'FLAC, Ogg or WAV. A transcript is faster and has the speakers’ names.',
  fileNeeded: 'Choose a file.',
  reading: 'Reading the file…',
  uploading: 'Uploading. Keep this page open.',
  transcribing: 'Transcribing. You can leave this page and come back within a day.',
  percent: (share: number): string => `${Math.floor(100 * share)}%`,
  waiting: 'The recording is transcribed. Check who is who.',
  discard: 'Discard recording',
  notDiscarded: (cause: string): string => `The recording was not discarded. ${cause}`,
  discarded: 'The recording was discarded.',
  review: 'Review',
  regroupWarning:
    'Changing the number of voices sorts all lines again, and resets the people and ' +
    'corrections that you chose.',
  regroup: (count: number): string =>
    `Reset and use ${count === 1 ? '1 voice' : `${count} voices`}`,
  keepVoices: 'Keep my choices',
  speaker: (n: number): string => `Speaker ${n + 1}`,
  speakerCount: 'Number of voices',
  speakerCountAbout:
    'Voices are told apart by their sound, which can go wrong. If two people are mixed up, ' +
    'choose a higher number: several speakers can be the same person.',
  checkLines: 'Check the speaker of each line',
  linesShown: (from: number, to: number, count: number): string =>
    `Lines ${from} to ${to} of ${count}`,
  earlier: 'Earlier lines',
  later: 'Later lines',
  unread: 'The file was not read.',
  found: (count: number): string =>
    `${count === 1 ? '1 speaker' : `${count} speakers`} found. Check who is who: an import ` +
    'cannot be undone.',
  sample: (count: number, text: string): string => `${lines(count)}, such as: “${start(text)}”`,
  choose: 'Choose a person',
  personNeeded: 'Choose a person, or leave these lines out.',
  leaveOut: 'Leave these lines out',
  nothingLeft: 'Choose a person for at least one speaker.',
  finish: 'Mark the interview as held',
  submit: 'Import',
  importing: 'Importing…',
  done: (count: number): string => `${lines(count)} imported.`,
  notFinished: 'The interview could not be marked as held. Choose “Mark as held” to try again.',
  // By the code of the server's refusal.
  refused: {
    'access.denied':
      'Only this interview’s interviewers can import a transcript, and only if no participant ' +
      'has declined transcription. Write notes instead.',
    'conflict.state':
      'This file was already imported, or the server’s upgrade has not been finalised yet.',
    'room.closed': 'This interview was cancelled. Create another one for the transcript.',
    'input.unsupported_type': 'This is not a transcript. Choose a .vtt, .srt or .docx file.',
    'input.too_large': 'This transcript is too long. Import only the part with the interview.',
  } as Record<string, string>,
  recordingLost: LOST,
  recordingRefused: {
    not_found: LOST,
    'conflict.state':
      'This file was already imported, its upload was interrupted, or the server’s upgrade has ' +
      'not been finalised yet.',
    'input.too_large':
      'This file is over 4 GB, or the server has no room for it. Export only its audio.',
    'rate.limited': 'Too many recordings are waiting. Import or discard one first.',
    'speech.unavailable':
      'Transcription is not set up on this server. Ask an admin, or import a transcript file.',
  } as Record<string, string>,
};
