// Screen text for sign-in and invitations.

export const entryText = {
  signIn: {
    title: 'Sign in',
    about: 'Run structured interviews, or practise for your own.',
    email: 'Email',
    submit: 'Sign in',
    busy: 'Signing in…',
    with: (name: string): string => `Sign in with ${name}`,
    or: 'or',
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
    codeLost:
      'Lost your device and your recovery codes? Ask an admin for a password reset link. It ' +
      'signs you in without a code, and you can then turn off two-factor authentication under ' +
      'Account.',
    codeWanted: 'Password accepted. Now enter your two-factor authentication code.',
    codeWrong: 'This code is incorrect or has already been used. Wait for the next one.',
    forgotten: 'Forgot your password? Ask an admin for a reset link.',
    help: 'Sign-in help for admins',
  },

  invite: {
    title: 'You are invited',
    to: (organisation: string): string => `${organisation} has invited you to Greenroom.`,
    as: 'You will sign in as',
    until: (when: string): string => `This invitation expires on ${when}.`,
    name: 'Your name',
    accept: 'Accept invitation',
    accepting: 'Accepting…',
    opens: 'This link opens one interview:',
    enter: 'Go to the interview',
    missing: 'This link is incomplete: the part after the # is missing. Copy the whole link.',
  },
};
