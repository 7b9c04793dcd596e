// Where a candidate stands in each round of a position.
import type { Applicant, Round } from '../api/hiring.ts';

export type Meeting = Applicant['interviews'][number];

export type Stand = 'none' | 'ahead' | 'live' | 'cards' | 'decide' | 'decided' | 'cancelled';

export interface Standing {
  // Null where the round is gone from the position.
  round: Round | null;
  interview: Meeting | null;
  stand: Stand;
}

export function standOf(interview: Meeting): Stand {
  if (interview.state === 'cancelled' || interview.state === 'live') return interview.state;
  if (interview.state !== 'finished') return 'ahead';
  if (interview.decision !== null) return 'decided';
  return interview.cards.submitted < interview.cards.due ? 'cards' : 'decide';
}

// A line for every round, and for every interview whose round is gone. A cancelled interview is
// shown only while no other one took its place.
export function standings(person: Applicant, rounds: readonly Round[]): Standing[] {
  const lines = rounds.flatMap((round): Standing[] => {
    const all = person.interviews.filter((one) => one.round === round.id);
    const held = all.filter((one) => one.state !== 'cancelled');
    const shown = held.length > 0 ? held : all.slice(-1);
    if (shown.length === 0) return [{ round, interview: null, stand: 'none' }];
    return shown.map((interview) => ({ round, interview, stand: standOf(interview) }));
  });
  const others = person.interviews
    .filter((one) => !rounds.some((round) => round.id === one.round))
    .map((interview): Standing => ({ round: null, interview, stand: standOf(interview) }));
  return [...lines, ...others];
}

export function byName(a: Applicant, b: Applicant): number {
  return a.display_name.localeCompare(b.display_name);
}
