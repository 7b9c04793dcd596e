// Screen text for the first run, the server's purpose and the download of the models.
import type { Purpose } from '../api/setup.ts';

export const setupText = {
  title: 'Welcome to Greenroom',
  purpose: 'What will you use it for?',
  tokenLabel: 'Setup token',
  tokenAbout:
    'The server printed a setup link when it started. Open that link, or paste the part after ' +
    'the # here.',
  tokenAgain: 'Lost the link? Run this on the server to print it again:',
  tokenCommand: 'sudo /usr/lib/greenroom/service start',
  tokenByHand: 'If you started Greenroom manually or in a container, restart it instead.',
  organisation: 'Organisation',
  name: 'Your name',
  email: 'Email',
  create: 'Create account',
  creating: 'Creating…',
  done: 'This server is already set up.',
  toSignIn: 'Go to sign in',
  help: 'Getting started guide',

  install: (kinds: readonly string[]): string =>
    kinds.length === 1 ? `Install the ${kinds[0]} model` : 'Install the speech and content models',
  recommended: 'Recommended',
  installAbout: (kinds: readonly string[]): string =>
    kinds.length === 1
      ? 'It downloads in the background and runs on this server.'
      : 'They download in the background and run on this server.',
  offline: 'No internet access?',
  models: {
    speech: 'Speech: lets you answer by voice',
    content: 'Content: checks the key points of your answers',
  } as Record<string, string>,
  size: 'Size of the content model',
  cost: (size: string, memory: string): string => `${size} download · ${memory} memory`,
};

export const purposeText = {
  title: 'Purpose',
  label: 'This server is for',
  options: [
    { value: 'practice', label: 'Practice' },
    { value: 'coaching', label: 'Coaching' },
    { value: 'hiring', label: 'Hiring' },
    { value: 'both', label: 'All three' },
  ] satisfies { value: Purpose; label: string }[],
  about: {
    practice: 'Practise for your own interviews. The hiring pages are hidden.',
    coaching: 'Set practice for a class, and comment on it. The hiring pages are hidden.',
    hiring: 'Interview candidates. Everyone can still practise.',
    both: 'Interview candidates, coach groups, and practise for interviews.',
  } satisfies Record<Purpose, string>,
  save: 'Save purpose',
  saved: 'Purpose saved. Others see the change when they reload.',
};

export const installText = {
  ready: 'The speech and content models are ready.',
  failed: (kinds: readonly string[]): string =>
    kinds.length === 1
      ? `The ${kinds[0]} model could not be downloaded. Everything works without it.`
      : 'The models could not be downloaded. Everything works without them.',
  without: {
    speech: 'You type your answers.',
    content: 'You tick key points yourself.',
  },
  offline: 'Install without internet access',
  details: 'Details in Administration',
  dismiss: 'Dismiss',
};
