// Screen text for sign-in and invitations.

export const entryText = {
  expired: 'This link does not work',

  signIn: {
    title: 'Sign in',
    email: 'Email',
    submit: 'Sign in',
    busy: 'Signing in…',
    with: (name: string): string => `Sign in with ${name}`,
    trouble: {
      stale: 'The sign-in timed out or was started in another browser. Please try again.',
      denied: 'Your identity provider denied access.',
      domain: 'This account is not from an allowed domain. Use your work account.',
      unreachable: 'Your identity provider is unavailable. Try again later.',
      refused: 'Your account is disabled. Ask an admin to enable it.',
      failed:
        'The response from your identity provider could not be verified. An admin can find the ' +
        'reason in the server log.',
    } as Record<string, string>,
    wrong: 'Incorrect email or password. Passwords are case-sensitive.',
    code: 'Code',
    codeAbout: 'Enter the six-digit code from your authenticator app, or a recovery code.',
    codeLost: 'Lost your device and your recovery codes?',
    codeLostAbout:
      'Ask an admin for a password reset link. It signs you in without a code, and you can then ' +
      'turn off two-factor authentication under Account.',
    twoAccounts: 'You have two accounts with this address. Which one do you need?',
    groupAccount: 'Practice with my group',
    otherAccount: 'Interviews and everything else',
    codeWanted: 'Password accepted. Now enter your two-factor authentication code.',
    codeWrong: 'This code is incorrect or has already been used. Wait for the next one.',
    forgot: 'Forgot password?',
    help: 'Sign-in help for admins',
  },

  forgot: {
    titles: { ask: 'Reset your password', sent: 'Check your email', noEmail: 'Ask an admin' },
    send: 'Send reset link',
    sent: (email: string): string =>
      `If ${email} has an account, a link is on its way. It works for one hour.`,
    noEmail: 'This server does not send email. An admin can give you a reset link.',
    again: 'Use another address',
    back: 'Back to sign-in',
  },

  reset: {
    title: 'Choose a new password',
    label: 'New password',
    save: 'Save and sign in',
    done: 'Password changed.',
    expired: 'A reset link works once, and only for a limited time.',
    again: 'Request a new link',
  },

  guest: {
    title: (name: string): string => `Interview for ${name}`,
    signsOut: (name: string): string =>
      `${name} is signed in on this browser, and is signed out if you continue.`,
    continueAs: (name: string): string => `Continue as ${name}`,
    stay: 'Stay signed in',
    cancelled: 'This interview was cancelled',
    ask: (name: string): string => `If you have questions, write to ${name}:`,
    open: 'Open interview page',
  },

  invite: {
    title: 'You are invited',
    to: (organisation: string): string => `${organisation} has invited you to Greenroom.`,
    as: (email: string): string => `You will sign in as ${email}`,
    until: (when: string): string => `This link expires on ${when}.`,
    name: 'Your name',
    accept: 'Accept invitation',
    accepting: 'Accepting…',
    missing: 'This link is incomplete: the part after the # is missing. Copy the whole link.',
  },
};
