// Text about interviews by video, by phone and on site.
import type { Format } from '../rounds/format.ts';

// Keeps a number on one line, and in its order beside a right-to-left name.
const unbroken = (phone: string): string => `\u2066${phone.replaceAll(' ', '\u00a0')}\u2069`;

export const formatText = {
  names: { video: 'Video', phone: 'Phone', on_site: 'On site' } satisfies Record<Format, string>,
  callsYou: (caller: string | null, phone: string | null): string =>
    `${caller ?? 'Your interviewer'} will call you${phone ? ` on ${unbroken(phone)}` : ''}.`,
  sendNumber: 'The hiring team has no number for you yet. Reply to your invitation with it.',
  call: 'Phone call',
  callBy: (caller: string): string => `Phone call by ${caller}`,
  noNumber: 'No phone number',
};
