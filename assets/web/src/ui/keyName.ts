// A key as the keyboards of the page's language name it.
import { t } from '#messages';
import { lookUp } from '../lib/names.ts';

export function keyName(key: string): string {
  const { control, shift, enter, escape } = t.keyNames;
  return lookUp({ Ctrl: control, Shift: shift, Enter: enter, Esc: escape }, key) ?? key;
}
