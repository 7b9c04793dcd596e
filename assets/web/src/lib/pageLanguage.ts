// The server decides a page's language: the position's, else the person's, else the browser's.
import { locale, setLocale } from './locale.ts';
import { loadShellMessages } from './messages/load.ts';

const TIMEOUT_MS = 5000;

// Does not use the API client, whose errors need messages.
async function askServer(): Promise<string | undefined> {
  const token = /^#([!-~]{1,512})$/.exec(location.hash)?.[1];
  try {
    const response = await fetch(`/api/v1/language?page=${encodeURIComponent(location.pathname)}`, {
      headers: token ? { 'X-Link-Token': token } : {},
      signal: AbortSignal.timeout(TIMEOUT_MS),
    });
    return ((await response.json()) as { language?: string }).language;
  } catch {
    return undefined;
  }
}

export async function loadLanguage(): Promise<void> {
  const root = document.documentElement;
  root.lang = (await askServer()) ?? root.lang;
  setLocale(root.lang, navigator.languages);
  await loadShellMessages();
}

// Reloads the page if another language applies now, and then never resolves.
export async function followLanguage(): Promise<void> {
  const language = await askServer();
  if (language === undefined || language === locale.language) return;
  location.reload();
  await new Promise(() => undefined);
}

let checked: string | undefined;

// Before a page opens. Asks only if the reader has changed, or a position's page is entered or left.
export async function checkLanguage(personId: string | undefined): Promise<void> {
  const { pathname, hash } = location;
  const isOfPosition = /^\/(apply|book|careers|invite|rooms)\b/.test(pathname);
  const before = checked;
  checked = `${personId} ${isOfPosition ? pathname + hash : ''}`;
  if (before !== undefined && before !== checked) await followLanguage();
}
