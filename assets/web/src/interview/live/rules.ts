// The live room's decisions that need no browser: where it takes place and when it starts.
import type { Id, Present, Question, Time } from '../../api/types.ts';
import type { RoomView } from '../../room/fold.ts';
import { meetingLink } from '../visit/place.ts';

// The built-in call, a meeting link, a physical place or phone call, or none of them.
export type Venue = 'call' | 'link' | 'site' | 'none';

// People join a little ahead of time. Earlier than this, they are probably testing their devices.
const EARLY_MS = 30 * 60_000;

export function venueOf(place: string | null, hasCalls: boolean): Venue {
  if (place?.trim()) return meetingLink(place) ? 'link' : 'site';
  return hasCalls ? 'call' : 'none';
}

export function isEarly(startsAt: Time | null, now: number): boolean {
  return startsAt !== null && Date.parse(startsAt) - now > EARLY_MS;
}

export function isAhead({ state }: Pick<RoomView, 'state'>): boolean {
  return state === 'scheduled' || state === 'lobby';
}

export function inCall(here: readonly Present[] | null, part: string): Id[] {
  return (here ?? []).filter((one) => one.in_call && one.part === part).map((one) => one.person_id);
}

// Whether this person's page starts the interview. Of several interviewers, only one does.
export function startsHere(
  view: Pick<RoomView, 'state' | 'seq' | 'last_seq' | 'was_reset'>,
  here: readonly Present[] | null,
  me: Id,
): boolean {
  // An undo may be among the events that have not been replayed yet.
  if (!isAhead(view) || view.was_reset || view.seq < view.last_seq) return false;
  return inCall(here, 'candidate').length > 0 && inCall(here, 'interviewer').sort()[0] === me;
}

// The server allows it until a candidate's words are on record.
export function canUndoStart(view: Pick<RoomView, 'state' | 'lines' | 'members'>): boolean {
  const candidates = view.members.filter(({ part }) => part === 'candidate');
  const spoke = view.lines.some(({ by }) => candidates.some((one) => one.person_id === by));
  return view.state === 'live' && !spoke;
}

export function inAskedOrder(questions: readonly Question[]): Question[] {
  const asked = questions.filter((question) => question.asked_seq !== null);
  return asked.sort((a, b) => (a.asked_seq ?? 0) - (b.asked_seq ?? 0));
}
