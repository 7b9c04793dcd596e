// Tells a candidate who will phone them, and on which number.
import { formatText } from '#messages';

// Keeps a number on one line, and in its order beside a right-to-left name.
const unbroken = (phone: string): string => `\u2066${phone.replaceAll(' ', '\u00a0')}\u2069`;

export function callsYou(caller: string | null, phone: string | null): string {
  const number = { hasPhone: Boolean(phone), phone: unbroken(phone ?? '') };
  return caller
    ? formatText.callsYou({ caller, ...number })
    : formatText.interviewerCallsYou(number);
}
