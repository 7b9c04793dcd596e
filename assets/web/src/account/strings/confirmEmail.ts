// The text about an address that is not confirmed yet.
export const confirmEmailText = {
  title: 'Email address not confirmed',
  about: 'Confirm it to get emails from your groups, and to reset a forgotten password.',
  send: 'Send link',
  sent: (email: string) => `A link is on its way to ${email}.`,
  tooMany: 'No more links can be sent today. Check your spam folder, or try again tomorrow.',
};
