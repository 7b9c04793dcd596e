// Checks for clashes again before anything is sent. A clash is overruled only after it was shown.
import { pickerText as s } from '#messages';
import { isLastActionUnconfirmed } from '../../../lib/api/intents.ts';
import type { BusyTimes } from './busyTimes.svelte.ts';

// The clashes of one time.
export interface Clash {
  // The candidate or the time, if there are several.
  about: string;
  sentences: string[];
}

// Throws if there is a clash that the form did not name yet. The next attempt then passes.
export async function confirmClashes(
  busy: BusyTimes,
  dates: readonly string[],
  clashes: () => readonly Clash[],
): Promise<void> {
  // The check was made before that attempt, and would now find the attempt's own interview.
  if (isLastActionUnconfirmed()) return;

  const lines = (): string[] =>
    clashes().flatMap(({ about, sentences }) => sentences.map((one) => `${about} ${one}`));
  const named = lines();

  await busy.refresh(dates);
  if (lines().some((line) => !named.includes(line))) throw new Error(s.newClash);
}

// A date's clashes. If its week could not be loaded, that has to be overruled too.
export function orUnchecked(busy: BusyTimes, date: string, sentences: string[]): string[] {
  return busy.problem(date) ? [...sentences, s.clash.unchecked] : sentences;
}
