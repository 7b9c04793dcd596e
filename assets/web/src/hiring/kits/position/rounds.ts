// The rounds that a new position begins with.
import type { KitText, Round } from '../../../api/hiring.ts';
import { formText, openingText } from '#messages';
import { minutesOf } from '../../../shared/kits/minutes.ts';

const STEP_MINUTES = 5;
// The server's limit.
const ROUND_MINUTES_MAX = 720;
// A call also needs time for the greeting and for the candidate's questions.
const CALL_EXTRA_MINUTES = 5;

// One interview. If the kit has questions on `screen`, `caller` first asks those by phone.
export function defaultRounds(
  kit: KitText,
  interviewers: string[],
  screen = '',
  caller = '',
): Round[] {
  const round = (n: number, title: string, competencies: string[], extra = 0): Round => {
    const asked = kit.questions.filter(({ competency }) => competencies.includes(competency));
    const steps = Math.ceil((minutesOf(asked) + extra) / STEP_MINUTES);
    const minutes = Math.min(ROUND_MINUTES_MAX, steps * STEP_MINUTES);
    return { id: `round-${n}`, title, minutes, competencies, interviewers };
  };
  const all = kit.competencies.map(({ id }) => id);
  const assessed = new Set(kit.questions.map(({ competency }) => competency));
  if (!assessed.has(screen) || assessed.size === 1) return [round(1, formText.create.round, all)];
  const call = round(1, openingText.screen, [screen], CALL_EXTRA_MINUTES);
  const rest = all.filter((id) => id !== screen);
  return [
    { ...call, format: 'phone', interviewers: caller ? [caller] : [] },
    round(2, formText.create.round, rest),
  ];
}
