// Times of an answer.
import { numberFormat } from '../../formats.ts';

const SECONDS = numberFormat({ minimumIntegerDigits: 2 });
const MINUTES = numberFormat();
// The warning leaves enough time to bring a story to its result.
const WARNING_S = 30;

// The limit for an answer in a mock interview. It warns, and never ends the answer.
export const LIMIT_S = { spoken: 180, typed: 300 };

export function clockTime(seconds: number): string {
  const whole = Math.floor(seconds);
  return `${MINUTES.format(Math.floor(whole / 60))}:${SECONDS.format(whole % 60)}`;
}

export function timeWarning(seconds: number, limit: number): 'soon' | 'over' | null {
  if (seconds >= limit) return 'over';
  return seconds >= limit - WARNING_S ? 'soon' : null;
}
