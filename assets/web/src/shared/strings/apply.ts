// The text of a position's public application page.
import { whole } from '../../formats.ts';

export const applyText = {
  apply: 'Apply',
  name: 'Full name',
  email: 'Email',
  next: 'We email you a link to add your CV.',
  continue: 'Continue',
  mailFailed: 'The email could not be sent. Try again in a few minutes.',
  noMail: 'This page cannot take applications at the moment. Contact the organisation directly.',
  checkEmail: 'Check your email',
  sentTo: 'We sent a link to',
  openLink: 'Open it on the device that has your CV. Your application is not sent until you do.',
  notArrived: 'No email after a minute? Check your spam folder.',
  sendAgain: 'Send it again',
  sentAgain: 'Sent again.',
  changeEmail: 'Change email address',
  expired: 'This link is incomplete or has expired. Enter your details to get a new one.',
  used: 'This link has already been used to apply. Enter your details only if you want to apply again.',
  complete: 'Complete your application',
  addCv: 'Add your CV',
  removeCv: (name: string): string => `Remove ${name}`,
  cvMissing: 'Add your CV to send your application.',
  phone: 'Phone number',
  badPhone: 'Enter one phone number, such as +44 20 7946 0123.',
  yesNo: { Yes: 'Yes', No: 'No' } as Record<string, string>,
  chooseSeveral: 'Choose all that apply.',
  chooseAnswer: 'Choose an answer.',
  clear: 'Clear',
  clearAnswer: 'Clear answer',
  badNumber: 'Enter one number without words or thousands separators, such as 31000 or 2.5.',
  sentAs: (number: string): string => `Will be sent as ${number}`,
  otherPositions: 'Also consider me for other positions',
  otherPositionsAbout:
    'If you are added to one, your CV and contact details are kept as long as its applications.',
  tooLong: (length: number, max: number): string =>
    `This has ${whole(length)} characters. Shorten it to ${whole(max)}.`,
  questionsChanged: 'The questions have just changed. Check your answers and send them again.',
  formerAnswer: (question: string): string => `No longer asked: ${question}`,
  networkFull:
    'Too many applications came from your network today. Send yours from another one, such as ' +
    'mobile data, or open your link again tomorrow.',
  fullToday: 'This position cannot take more applications today. Open your link again tomorrow.',
  send: 'Send application',
  sending: 'Sending your application',
  sent: 'Application sent',
  received: (organisation: string, email: string): string =>
    `${organisation} has your application, and will write to you at ${email}.`,
  cvKept:
    'They already have a CV of yours, which this one did not replace. Contact them to update it.',
  already: 'You have already applied',
  closed: 'This position is not taking applications',
  closedText: 'It may have been filled, or the link may be incomplete.',
  others: 'Open positions',
  privacy: 'Privacy notice',
  stores: (organisation: string): string =>
    `${organisation} stores your name, email address, phone number, CV and answers to consider ` +
    'your application. Nothing is stored until you send it, and nobody is rejected automatically.',
  retention: (days: number): string =>
    `Your application is deleted ${days === 1 ? 'one day' : `${whole(days)} days`} after the position closes.`,
  rights: (organisation: string): string =>
    `You can ask ${organisation} for a copy of your data, or to correct or delete it.`,
};

export const cvFileText = {
  formats: 'PDF, Word, ODT, text or a photo, up to 5 MB',
  tooLarge: 'This file is larger than 5 MB. Save it with smaller pictures.',
  unsupported: 'This file type cannot be read. Export a PDF and upload that.',
};
