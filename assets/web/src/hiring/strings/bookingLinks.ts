// Text of the dialog that sends booking links.
const list = new Intl.ListFormat('en');
const NAMES_MAX = 4;

const count = (n: number, noun: string): string => `${n} ${noun}${n === 1 ? '' : 's'}`;
const who = (names: readonly string[]): string =>
  list.format(
    names.length > NAMES_MAX
      ? [...names.slice(0, NAMES_MAX - 1), count(names.length - NAMES_MAX + 1, 'other')]
      : names,
  );
const has = (names: readonly string[]): string =>
  `${who(names)} ${names.length === 1 ? 'has' : 'have'}`;

export const linksText = {
  title: (n: number): string => (n === 1 ? 'Send booking link' : 'Send booking links'),
  to: (names: readonly string[]): string => `To ${who(names)}`,
  others: (n: number): string => `Next: ${count(n, 'candidate')} in another round.`,
  round: 'Round',
  roundOption: (title: string, minutes: number, format: string): string =>
    `${title} · ${minutes} min · ${format}`,
  interviewers: 'Interviewers',
  change: 'Change',
  changeInterviewers: 'Change interviewers',
  names: (names: readonly string[]): string => list.format(names),
  attendance: 'Who attends',
  attendances: [
    { value: 'panel', label: 'Whole panel' },
    { value: 'pool', label: 'Any one of them' },
  ],
  source: 'Times',
  sources: [
    { value: 'hours', label: 'When they are free' },
    { value: 'picked', label: 'Pick by hand' },
  ],
  from: 'First day',
  until: 'Last day',
  date: 'Date',
  time: (city: string): string => `Time (${city})`,
  add: 'Add time',
  remove: (when: string): string => `Remove ${when}`,
  more: 'More options',
  place: 'Room, address or meeting link',
  address: 'Address',
  placeDefault: 'Video call in Greenroom',
  notice: 'Minimum notice',
  noticeOption: (hours: number): string => (hours === 0 ? 'None' : count(hours, 'hour')),
  byEmail: 'Send by email',
  needInterviewer: 'Choose at least one interviewer.',
  needDays: 'Enter the first and the last day.',
  needTime: 'Add at least one time.',
  needFuture: 'Enter a date and a time in the future.',
  skippedTime: 'The clocks go forward then, so this time does not exist.',
  counting: 'Finding times…',
  onOffer: (n: number): string => `${count(n, 'time')} on offer`,
  earliest: (when: string): string => `from ${when}`,
  noSlots: 'No times to offer. Change the days or the interviewers, or pick times by hand.',
  clashes: (n: number): string =>
    `${count(n, 'time')} cannot be offered, because an interviewer has another interview then.`,
  withoutHours: (names: readonly string[]): string => `${has(names)} not set weekly hours.`,
  sendAnyway:
    'Pick times by hand, or send anyway: the link shows no times until the hours are set.',
  setHours: 'Set your hours',
  tooFew: (capacity: number, n: number): string =>
    `There is room for about ${count(capacity, 'interview')}, ` +
    `and you are inviting ${n} candidates.`,
  inactive: (names: readonly string[]): string =>
    `${has(names)} left the pipeline and will not get a link.`,
  reschedules: (names: readonly string[]): string =>
    `${has(names)} an interview in this round. The link lets them move it.`,
  extraTime: (name: string, minutes: number, slots: number): string =>
    `${name} needs ${minutes} minutes with extra time: ${count(slots, 'time')} on offer.`,
  asked: (name: string, note: string): string => `${name} asked for other times: ${note}`,
  send: (n: number): string => (n <= 1 ? 'Send link' : `Send ${n} links`),
  create: (n: number): string => (n <= 1 ? 'Create link' : `Create ${n} links`),
  sent: (names: readonly string[]): string =>
    names.length === 1
      ? `Booking link sent to ${who(names)}.`
      : `${names.length} booking links sent.`,
  notEmailed: 'No email was sent. Give each candidate their own link.',
  linkFor: (name: string): string => `Link for ${name}`,
  copy: 'Copy link',
  copyFor: (name: string): string => `Copy link for ${name}`,
  hereOnly: 'These links only work on this computer.',
  asList: 'Copy all as a list',
  allLinks: 'All links',
  done: 'Done',
} as const;
