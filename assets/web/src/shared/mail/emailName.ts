// The name of a kind of email, by the event of its delivery.
import { emailNames } from '#messages';
import { lookUp } from '../../lib/names.ts';

export function emailName(event: string): string {
  return lookUp(emailNames, event) ?? emailNames.other;
}
