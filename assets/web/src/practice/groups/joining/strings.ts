// The text of the join page, and of a coach's list of invited people.
const people = (count: number): string =>
  count === 1 ? '1 person' : `${count.toLocaleString()} people`;

export const joinText = {
  loading: 'Join a group',
  title: (group: string) => `Join ${group}`,
  name: 'Name',
  email: 'Email',
  domains: (domains: string[]) =>
    `Use your address at ${new Intl.ListFormat('en', { type: 'disjunction' }).format(domains)}.`,
  privacy:
    'Coaches see your name, your email address, which assignments you have started and what you hand in; all other practice stays private.',
  join: 'Join',
  busy: 'Joining…',
  with: (provider: string) => `Continue with ${provider}`,
  haveAccount: 'Already have an account?',
  signIn: 'Sign in',
  needsCode: 'Your account uses two-factor authentication. Sign in below to join.',
  as: (name: string, email: string) => `You are signed in as ${name} (${email}).`,
  otherAccount: 'Use another account',
  joined: (group: string) => `You joined ${group}.`,
  checkInbox: 'To get reminders and password resets, open the link in our email.',
  open: 'Open Greenroom',
  closed: {
    ended: {
      title: 'This link no longer works',
      about: 'It was replaced or turned off, or is incomplete. Ask your coach for the current one.',
    },
    full: { title: 'This group is full', about: 'Ask your coach to add a seat, then try again.' },
    archived: { title: 'This group has ended', about: 'Ask your coach for a link to a new one.' },
  },
};

export const confirmText = {
  title: 'Confirm your email address',
  signIn: 'Sign in with the password that you chose when you joined the group.',
  invalid:
    'This link has expired, or is for another account. You can send a new one from your account page.',
  account: 'Open your account',
  done: 'Your email address is confirmed.',
};

export const inviteText = {
  title: 'Add people',
  label: 'Names and email addresses',
  placeholder: 'Noor Haddad, noor@example.org\nSam Lee <sam@example.org>',
  paste: 'Paste them from a spreadsheet or from an email’s To line.',
  withMail: 'Each person gets one email with the join link.',
  withoutMail: 'Email is not set up, so share the join link. This list shows who has yet to join.',
  send: 'Send invitations',
  add: 'Add to list',
  added: (count: number, emailed: boolean) =>
    emailed ? `${people(count)} invited.` : `${people(count)} listed. Now share the join link.`,
  skipped: 'These were left out. Correct them and try again; no one is invited twice.',
  line: (line: number) => `Line ${line}`,
  waiting: (count: number) => `Not joined yet (${count.toLocaleString()})`,
  kept: 'People leave this list when they join with the same address, or after 90 days.',
  copy: 'Copy addresses',
  copied: 'Addresses copied.',
  notCopied: 'The browser did not allow copying.',
  states: { waiting: 'Sending', sent: 'Emailed', failed: 'Not delivered', skipped: '' },
  remove: 'Remove',
  removeNamed: (name: string) => `Remove ${name} from the list`,
  removed: (name: string) => `${name} was removed from the list.`,
};
