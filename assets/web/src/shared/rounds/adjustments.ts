// The adjustments that a candidate requested, in words.
import { t, visit } from '#messages';
import type { Adjustments } from '../../api/hiring.ts';

export function askedFor(wanted: Adjustments): string[] {
  const note = wanted.note.trim();
  return [
    ...(wanted.more_time === 0 ? [] : [visit.adjust.asked[wanted.more_time]]),
    ...(wanted.text_only ? [visit.adjust.askedText] : []),
    ...(wanted.no_delivery ? [visit.adjust.askedDelivery] : []),
    ...(note === '' ? [] : [t.quoted({ text: note })]),
  ];
}
