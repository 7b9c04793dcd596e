// The web app's message catalogue, as its source files have it.
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';

const FOLDER = new URL('../../assets/web/messages/', import.meta.url);

export const LANGUAGES = readdirSync(FOLDER).filter((name) => !name.includes('.'));

export function messagesOf(language) {
  const folder = new URL(`${language}/`, FOLDER);
  const read = (file) => JSON.parse(readFileSync(new URL(file, folder), 'utf8'));
  return Object.assign({}, ...readdirSync(folder).map(read));
}

const pairs = (source, other) =>
  typeof source === 'string' ? [[source, other]] : Object.keys(source).flatMap((key) => pairs(source[key], other[key]));

// Lets a test name controls in English: `label('Book {day} at {time}')` matches that message's
// translations. `isEnglish` finds a message that was left in English, or common English words.
export function translation(language) {
  const all = pairs(messagesOf('en'), messagesOf(language));
  const english = new Set(all.map(([source]) => source));
  for (const [, text] of all) english.delete(text);
  const pattern = (text) =>
    text.replaceAll(/[.?()+]/g, '\\$&').replaceAll(/\{\w+\}/g, '.+').replaceAll(/\s/g, '\\s');
  return {
    label(source) {
      const texts = all.filter(([one]) => one === source).map(([, text]) => pattern(text));
      assert.ok(texts.length > 0, `no message says “${source}”`);
      return new RegExp(`^\\s*(${texts.join('|')})\\s*$`);
    },
    isEnglish: (text) =>
      english.has(text) || /(^|\s)(the|your?|and|with|for|to|of|is|at|time|\w+day)(?=[\s,.:]|$)/i.test(text),
  };
}
