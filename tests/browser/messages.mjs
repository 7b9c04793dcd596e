// The web app's message catalogue, as its source files have it.
import { readdirSync, readFileSync } from 'node:fs';

const FOLDER = new URL('../../assets/web/messages/', import.meta.url);

export const LANGUAGES = readdirSync(FOLDER).filter((name) => !name.includes('.'));

export function messagesOf(language) {
  const folder = new URL(`${language}/`, FOLDER);
  const read = (file) => JSON.parse(readFileSync(new URL(file, folder), 'utf8'));
  return Object.assign({}, ...readdirSync(folder).map(read));
}
