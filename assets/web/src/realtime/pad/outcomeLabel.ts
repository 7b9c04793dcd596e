// How a run ended, in words.
import { padText } from '#messages';
import type { Outcome } from '../runner/protocol.ts';

export function outcomeLabel({ status, tests }: Outcome): string {
  return status === 'ok' && tests ? padText.testsPassed(tests) : padText.outcome[status];
}
