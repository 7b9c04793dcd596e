// Screen text for the private CV that a person practises with.

export const ownCvText = {
  title: 'Your CV',
  add: 'Add your CV',
  check: 'Check your CV',
  notSaved: 'CV not saved',
  about: 'Questions for a job also ask about your CV. Only you can see it.',
  upload: 'Drop a file here, or choose one',
  formats: 'PDF, DOCX, ODT, RTF or text',
  reading: (file: string): string => `Reading ${file}…`,
  imported: (file: string): string => `${file} was imported. Check the text below.`,
  restore: 'Restore the previous text',
  text: 'CV text',
  states: {
    idle: '',
    saving: 'Saving…',
    saved: 'Saved',
    failed: 'Not saved',
    conflict: 'Not saved',
  },
  conflict: 'Your CV was changed in another tab or on another device.',
  keepMine: 'Keep this text',
  useOther: 'Load the other version',
  remove: 'Remove CV',
  removed: 'Your CV was removed. Undo restores its text.',
  facts: 'Compare your CV with your answers',
};
