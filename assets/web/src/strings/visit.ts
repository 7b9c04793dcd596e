// The sentences for the candidate of a live interview, before and after it, and for the people who
// wait for them; and what waits for those who hire.
import type { Adjustments } from '../api/hiring.ts';
import type { Verdict } from '../visit/line.ts';

const many = (n: number, one: string, more: string): string => `${n} ${n === 1 ? one : more}`;
const LIST = new Intl.ListFormat('en', { type: 'conjunction' });

export const visit = {

  lobby: {
    in: (minutes: number): string => `It starts in ${many(minutes, 'minute', 'minutes')}.`,
    begins: 'The interview is starting.',
    theirs: 'organiser’s time',
    parts: { interviewer: 'interviewer', observer: 'observer' } as Record<string, string>,
    place: 'Location',
    meet: 'Open meeting link',
    calendar: 'Add to my calendar',
    trouble: 'The interview details could not be loaded.',
  },

  line: {
    title: 'Your connection',
    testing: 'Testing…',
    again: 'Test again',
    verdicts: {
      good: 'Good. Your messages arrive immediately.',
      slow: 'Slow but usable. Your messages may be slightly delayed.',
      unsteady: 'Unstable. Nothing you write will be lost, but another network may work better.',
      blocked:
        'The server is reachable, but this network blocks the live connection. Try another ' +
        'network, such as your phone’s hotspot.',
      none: 'The server is not responding. Check that you are online, then test again.',
    } satisfies Record<Verdict, string>,
    meeting: 'Audio and video use the video call. Join it early to test them.',
  },

  adjust: {
    title: 'Request an adjustment',
    hint: 'Extra time, typing instead of speaking, or anything else you need',
    about:
      'Tell the hiring team what you need, for this and any later rounds. You do not have to ' +
      'give a reason, and you can change your request until the interview starts.',
    time: 'Extra time',
    times: {
      0: 'No extra time',
      25: '25% extra',
      50: '50% extra',
      100: '100% extra',
    } satisfies Record<Adjustments['more_time'], string>,
    timeOf: (label: string, minutes: number): string => `${label} (${minutes} minutes)`,
    how: 'Speaking',
    text: 'I would prefer to type my answers',
    delivery: 'Do not measure how I speak, such as pace and pauses',
    note: 'Anything else',
    noteAbout: 'For example, a break, written questions or an interpreter.',
    save: 'Save',
    saving: 'Saving…',
    saved: 'Saved. Your interviewers will see this before the interview.',
    // As the interviewers read it.
    asked: {
      25: '25% extra time',
      50: '50% extra time',
      100: '100% extra time',
    },
    askedText: 'typing instead of speaking',
    askedDelivery: 'no measurement of how they speak',
  },

  describe: {
    title: 'Equal opportunities survey',
    hint: 'Two voluntary questions, stored separately from your interview',
    about:
      'Interviewers can never see your responses. They are only counted together with many ' +
      'others. You can leave them blank or change them later.',
    none: 'Prefer not to say',
    save: 'Save answers',
    saving: 'Saving…',
    saved: 'Saved. Interviewers cannot see your responses.',
  },

  reply: {
    first: 'Waiting for the first question.',
    wait: 'Waiting for the next question.',
    about: 'If you answer aloud, leave this empty.',
    keepOpen:
      'This browser cannot save drafts. Keep the page open until you have sent your answer.',
    send: 'Send',
    sending: 'Sending…',
    meanwhile: 'New question:',
    turn: 'Answer this question',
  },

  after: {
    cancelled: 'This interview was cancelled',
    cancelledAbout:
      'Contact the person who invited you to find out why, and whether it will be rescheduled.',
    thanks: (name: string): string => (name ? `Thank you, ${name}` : 'Thank you'),
    thanksAbout:
      'The interview has ended, and you can close this page. The person who invited you can tell ' +
      'you about next steps.',
    title: 'Your transcript',
    until: (day: string): string => `It is stored until ${day} and then deleted automatically.`,
    untilErased: 'It is stored until it is erased manually.',
    untilUnknown: 'The retention date could not be loaded.',
    notes: 'Chat messages, code and the interviewers’ notes are kept separately.',
    none: 'No transcript of your answers was stored.',
    between: 'Between questions',
    wrong: 'Report a mistake in this text',
    wrongIn: (words: string): string => `Report a mistake in this text: ${words}`,
    which: 'Which part is wrong?',
    all: 'The whole passage',
    what: 'What should it say?',
    whatAbout: 'For example: “I said fourteen people, not forty.”',
    send: 'Send',
    sending: 'Sending…',
    sent: 'Thank you. Your correction now appears next to the transcript.',
    said: (day: string): string => `You reported a mistake on ${day}:`,
    eraseTitle: 'Want your data erased?',
    erase: 'Contact the person who invited you. They can have all data about you erased.',
    eraseOwn: 'You can also erase it yourself:',
    // For whoever interviewed or listened.
    over: 'The interview has ended',
    card: 'Complete your scorecard',
    cardAbout: 'Do it now, while the interview is fresh in your mind.',
    debrief: 'Go to the debrief',
    listened: 'You can close this page.',
  },

  observing: (people: string): string => `Observing: ${people}`,

  list: {
    untimed: 'No date set',
    open: 'Open',
    openNamed: (title: string): string => `Open ${title}`,
    words: 'Transcript',
    wordsNamed: (title: string): string => `Transcript of ${title}`,
  },
};

// "Ada, Ben and Cleo".
export function names(people: readonly string[]): string {
  return LIST.format(people);
}

// The heading of a room, for everybody but the candidates.
export function roomOf(candidates: string, title: string): string {
  return `${candidates} · ${title}`;
}

// What a candidate asked for, each as a part of a sentence; empty where they need nothing.
export function askedFor(wanted: Adjustments): string[] {
  const { asked, askedText, askedDelivery } = visit.adjust;
  return [
    ...(wanted.more_time === 0 ? [] : [asked[wanted.more_time]]),
    ...(wanted.text_only ? [askedText] : []),
    ...(wanted.no_delivery ? [askedDelivery] : []),
    ...(wanted.note.trim() === '' ? [] : [`“${wanted.note.trim()}”`]),
  ];
}
