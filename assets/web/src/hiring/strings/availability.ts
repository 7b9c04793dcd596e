// Screen text for an interviewer's hours, calendar and week.
import type { CalendarProblem } from '../availability/api.ts';

const LIST = new Intl.ListFormat('en', { type: 'conjunction' });

export const availability = {
  title: 'Availability',
  about: 'Candidates with a booking link choose from the times that you are free.',
  save: 'Save hours',
  saving: 'Saving…',
  saved: 'Saved',
  unsaved: 'Not saved',
  lost: 'Your last change to your availability was not saved.',
  conflict: 'Your hours were changed in another tab, so this change is not saved.',
  useOther: 'Show the saved hours',
  keepMine: 'Save these instead',

  hours: {
    title: 'Weekly hours',
    zone: 'Time zone',
    zoneIn: (city: string, region: string): string => `${city} (${region})`,
    off: 'Unavailable',
    from: (day: string): string => `${day}, from`,
    to: (day: string): string => `${day}, to`,
    nth: (day: string, n: number): string => `${day} (${n})`,
    actions: (day: string): string => `Actions for ${day}`,
    add: 'Add more hours',
    copy: 'Copy to all selected days',
    copied: (day: string): string => `Copied ${day}’s hours.`,
    remove: (day: string): string => `Remove ${day}`,
    order: 'Enter a start and a later end.',
    buffer: 'Gap around meetings',
    minutes: (n: number): string => (n === 0 ? 'None' : `${n} minutes`),
    dailyMax: 'Interviews per day',
    atMost: (n: number): string => (n === 0 ? 'No limit' : `At most ${n}`),
  },

  exceptions: {
    title: 'Time off and other hours',
    add: 'Add dates',
    confirm: 'Add',
    first: 'First day',
    last: 'Last day',
    kind: 'On these days',
    other: 'Other hours',
    noDate: 'Enter a date.',
    past: 'Enter today or a later date.',
    order: 'The last day cannot be before the first.',
    kept: 'Interviews that are already booked stay.',
    remove: (dates: string): string => `Remove ${dates}`,
    removed: (dates: string): string => `Removed ${dates}.`,
  },

  daysOff: {
    title: 'Organisation’s days off',
    short: 'Days off',
    one: 'Day off',
    about: 'Booking links offer no times on these days, with any interviewer.',
    name: 'Name',
    none: 'No days off are coming up.',
    undo: 'Undo',
    added: (dates: string): string => `Added ${dates}.`,
    warning: (dates: string, name?: string | null): string =>
      `Your organisation is off on ${dates}${name ? ` (${name})` : ''}.`,
  },

  week: {
    title: 'Your week',
    previous: 'Previous week',
    next: 'Next week',
    current: 'This week',
    kinds: { free: 'Free', busy: 'Busy', interview: 'Interview' },
    allDay: 'All day',
  },

  calendar: {
    title: 'Calendar',
    offer: 'Keep candidates from booking over your meetings.',
    off: 'To keep candidates from booking over your meetings, ask an admin to allow calendars.',
    offForAdmin: 'Calendars are turned off on this server.',
    allow: 'Allow calendars',
    connect: 'Connect calendar',
    confirm: 'Connect',
    connected: 'Calendar connected.',
    reading: 'Reading your calendar. A large one can take a minute.',
    address: 'Private calendar address',
    privacy: 'Greenroom stores when you are busy, never titles or guests.',
    providers: [
      ['Google', 'Settings → your calendar → Secret address in iCal format'],
      ['Outlook', 'Settings → Calendar → Shared calendars → Publish a calendar → ICS'],
      ['iCloud', 'Share the calendar → Public Calendar'],
      ['Nextcloud', 'Edit the calendar → Share link → Copy subscription link'],
      ['Proton', 'Settings → Calendars → your calendar → Share with anyone'],
    ] as const,
    read: (when: string): string => `Last read ${when}`,
    refresh: 'Refresh',
    refreshed: 'Your busy times are up to date.',
    actions: 'Calendar actions',
    replace: 'Replace address',
    disconnect: 'Disconnect',
    disconnectTitle: 'Disconnect your calendar?',
    disconnectText:
      'Its address and busy times are deleted. Candidates can then book any of your hours.',
    notAllowed: (hosts: readonly string[]): string =>
      `This server reads calendars only from ${LIST.format(hosts)}. The address is on another ` +
      'host, or redirects to one. An admin can allow it under Integrations.',
    unreadable: 'The calendar could not be downloaded. Copy its address again, or try later.',
    problems: {
      invalid_address: 'Paste the whole address. It starts with https:// or webcal://.',
      host_not_allowed: 'This server no longer allows your calendar’s host. Ask an admin.',
      redirected: 'Your calendar has moved to a host that is not allowed. Ask an admin.',
      unreachable: 'Your calendar’s server is not responding. Greenroom keeps trying.',
      refused: 'Your calendar’s address no longer works. Replace it with a new one.',
      not_a_calendar: 'This address does not lead to a calendar. Use the iCal (ICS) address.',
      too_large: 'This calendar is too large to read. Publish it with busy times only.',
    } satisfies Record<CalendarProblem, string>,
    keptUntil: (when: string): string => `Its last busy times apply until ${when}.`,
    outdated: 'Candidates cannot book you until your calendar is read again or disconnected.',
    unreadableEvents: (n: number): string =>
      `${n} ${n === 1 ? 'event' : 'events'} could not be read. Compare the week with your calendar.`,
    unknownZones: (names: readonly string[]): string =>
      `Times in ${LIST.format(names.map((name) => `“${name}”`))} were read in your own time zone.`,
    cutShort: (date: string): string =>
      `Your calendar has too many events to read past ${date}. No later time is offered.`,
  },
};
