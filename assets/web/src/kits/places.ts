// From a place in a kit, as the server names it (`questions[2].text`), to words and to a field.
import { languageName } from '../realtime/pad/languages.ts';
import { plain } from '../lib/names.ts';
import { kitCodeText, kits as s } from '#messages';
import { codeField } from '../hiring/kits/code.ts';

const PLACE = /^(competencies|questions)\[(\d+)\](?:\.(.+))?$/;

export function placeName(place: string): string {
  const match = PLACE.exec(place);
  if (!match) return place in s.fields ? fieldName(place) : place;
  const [, list, at, field] = match;
  const n = Number(at) + 1;
  const thing = list === 'questions' ? s.questionN({ n }) : s.competencyN({ n });
  return field ? `${thing} · ${fieldName(field)}` : thing;
}

// What a field is called on the page; of a list's entry, what the list is called. Where something
// is wrong, a level is `anchors[2]`; in a difference it is `level 3`.
export function fieldName(field: string): string {
  const code = codeField(field);
  if (code) return kitCodeText.field[code.part]({ language: languageName(code.language) });
  const level = /^level (\d)$/.exec(field)?.[1];
  if (level) return s.level({ level: Number(level) });
  const [, name = field, at] = /^(\w+)\[(\d+)\]$/.exec(field) ?? [];
  if (name === 'anchors' && at !== undefined) return s.level({ level: Number(at) + 1 });
  return (s.fields as Record<string, string>)[name] ?? plain(name);
}

// Which list and which of its parts a place is in.
export function partAt(place: string): { list: 'competencies' | 'questions'; at: number } | null {
  const match = PLACE.exec(place);
  return match ? { list: match[1] as 'competencies' | 'questions', at: Number(match[2]) } : null;
}

// The field that is nearest to a place: itself, then one inside it, then one beside it.
export function nearest(place: string, names: readonly string[]): string | undefined {
  let path = place;
  while (path !== '') {
    const wanted = path;
    const inside = (name: string): boolean =>
      name.startsWith(`${wanted}.`) || name.startsWith(`${wanted}[`);
    const found = names.find((name) => name === wanted) ?? names.find(inside);
    if (found !== undefined) return found;
    path = path.slice(0, Math.max(path.lastIndexOf('.'), path.lastIndexOf('['), 0));
  }
  return names[0];
}
