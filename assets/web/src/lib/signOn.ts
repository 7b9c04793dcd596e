// Single sign-on always returns to the home page, so the tab remembers where to go on.
import { tabStore } from './storage.ts';

const KEY = 'greenroom.next';

export function startSignOn(url: string, next: string): void {
  tabStore.write(KEY, next);
  location.assign(url);
}

// The page that asked for single sign-on, once. Empty if there is none.
export function pageAfterSignOn(): string {
  const next = location.pathname === '/' ? tabStore.read(KEY) : '';
  tabStore.write(KEY, null);
  return next;
}
