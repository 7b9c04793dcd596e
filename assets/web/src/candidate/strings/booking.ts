// Text of the page on which a candidate books their interview.
const list = new Intl.ListFormat('en');

export const bookingText = {
  choose: 'Choose a time for your interview',
  chooseAgain: 'Choose a new time',
  booked: 'Your interview is booked',
  minutes: (n: number, hasExtra: boolean): string =>
    hasExtra ? `${n} min with extra time` : `${n} min`,
  formats: { video: 'video call', phone: 'phone call', on_site: 'on site' },
  phone: 'Your phone number',
  needPhone: 'Enter the number on which the interviewer can call you.',
  day: 'Day',
  // The first parts of a date, such as "Tue" and "5".
  dayChip: (weekday: string, day: string): string => `${weekday} ${day}`,
  time: 'Time',
  earlier: 'Earlier days',
  later: 'Later days',
  zone: 'Time zone',
  zoneName: (city: string): string => (city === 'UTC' ? city : `${city} time`),
  selectFirst: 'Select a time',
  book: (day: string, time: string): string => `Book ${day} at ${time}`,
  move: (day: string, time: string): string => `Move to ${day} at ${time}`,
  booking: 'Booking…',
  taken: 'That time is no longer available. Choose another one.',
  bookedBefore: 'You had already booked the time below. To change it, select Reschedule.',
  noSlots: 'No times are available at the moment. Tell the hiring team when you are free.',
  keep: (when: string): string => `Keep ${when}`,
  withPeople: (names: readonly string[]): string => `With ${list.format(names)}`,
  inBrowser: 'Video call in your browser',
  emailed: 'Your invitation comes by email, with the link to this page.',
  keepLink: 'Keep the link to this page: you need it to join or reschedule.',
  keepToReschedule: 'Keep the link to this page: you need it to reschedule.',
  overruns: 'Your extra time does not fit at this time. Please choose another one.',
  addToCalendar: 'Add to calendar',
  join: 'Open interview page',
  reschedule: 'Reschedule',
  sendRequest: 'Send request',
  // For a link that staff could copy.
  limited: {
    videoCall: 'Video call',
    joinByEmail: 'To join, use the link in your invitation email. No email? Ask the hiring team.',
    joinByTeam: 'Ask the hiring team for your link to join the interview.',
    requests: (canAdjust: boolean, sendsEmail: boolean): string =>
      `This link is for choosing a time. To withdraw${canAdjust ? '' : ' or change adjustments'}, ` +
      `${sendsEmail ? 'use the link in your most recent email or ' : ''}contact the hiring team.`,
  },
  times: {
    none: 'None of these times work',
    title: 'Ask for other times',
    note: 'When are you free?',
    sent: 'The hiring team has your request for other times and will contact you.',
    stays: 'Until then, this booking stays in place.',
    inZone: (zone: string): string => `(Time zone: ${zone})`,
  },
  adjust: {
    title: 'Request an adjustment',
    change: 'Change your adjustment request',
    about: 'It applies to all your interviews for this position. You do not have to give a reason.',
    sent: 'The hiring team has your adjustment request.',
    removed: 'You have no adjustment request.',
  },
  withdraw: {
    action: 'Withdraw application',
    title: 'Withdraw your application?',
    about: (position: string): string =>
      `You will no longer be considered for ${position}, and any upcoming interview is cancelled.`,
    note: 'Reason',
  },
  ended: {
    withdrawn: { title: 'Your application is withdrawn', text: 'Thank you for letting us know.' },
    position_closed: {
      title: 'This position is closed',
      text: 'Its upcoming interviews are cancelled, and no more can be booked.',
    },
    round_removed: {
      title: 'This interview is no longer needed',
      text: 'The hiring team has changed the interview process, and will tell you what comes next.',
    },
    round_changed: {
      title: 'Your next step has changed',
      text: 'You do not need to book this interview. The hiring team will tell you what comes next.',
    },
    scheduled: {
      title: 'The hiring team chose a time',
      text: 'The details are in your most recent message about this interview.',
    },
    held: { title: 'This interview has taken place', text: 'Thank you for your time.' },
    cancelled: {
      title: 'This interview was cancelled',
      text: 'You can remove it from your calendar.',
    },
    replaced: { title: 'This link was replaced', text: 'Use the link in your most recent email.' },
    stopped: {
      title: 'This link is no longer active',
      text: 'It no longer offers interview times. Check your latest message from the hiring team.',
    },
  },
  ask: (name: string): string => `If you have questions, write to ${name}:`,
  invalid: {
    title: 'This link does not work',
    text:
      'It may be incomplete or replaced. Open the link in your most recent message, ' +
      'or ask its sender for a new one.',
  },
};
