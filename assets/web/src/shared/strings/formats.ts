// Text about interviews by video, by phone and on site.
import type { Format } from '../rounds/format.ts';

export const formatText = {
  names: { video: 'Video', phone: 'Phone', on_site: 'On site' } satisfies Record<Format, string>,
  // The number is isolated, so that it keeps its order beside a right-to-left name.
  callsYou: (caller: string | null, phone: string | null): string =>
    `${caller ?? 'Your interviewer'} will call you${phone ? ` on \u2066${phone}\u2069` : ''}.`,
  sendNumber: 'The hiring team has no number for you yet. Reply to your invitation with it.',
  call: 'Phone call',
  callBy: (caller: string): string => `Phone call by ${caller}`,
  noNumber: 'No phone number',
};
