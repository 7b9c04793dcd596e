// The name of the rule that marked a passage.
import { signalText } from '#messages';
import { lookUp, plain } from '../../lib/names.ts';

export function ruleName(rule: string): string {
  return lookUp(signalText.rules, rule) ?? plain(rule).toLowerCase();
}
