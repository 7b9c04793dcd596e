// The key in the links that `greenroom demo` prints. The sample accounts are offered only with it.
import { deviceStore, tabStore } from './storage.ts';
const STORAGE_KEY = 'greenroom.demo-key';
const ROLE_KEY = 'greenroom.demo-role';
let key: string | null = null;

function takeFromAddress(): boolean {
  const [, found, wanted] = /^#demo=([\w-]+)(?:&as=(\w+))?/.exec(location.hash) ?? [];
  if (!found) return false;
  key = found;
  tabStore.write(ROLE_KEY, wanted);
  // An address that is copied from the browser must not carry it.
  history.replaceState(null, '', location.pathname + location.search);
  deviceStore.write(STORAGE_KEY, found);
  return true;
}

// Call it before the router listens, because the redirect to the sign-in page drops the key.
export function rememberDemoKey(): void {
  takeFromAddress();
  window.addEventListener('popstate', () => {
    if (takeFromAddress()) location.reload();
  });
}

export function demoHeaders(): Record<string, string> {
  key ||= deviceStore.read(STORAGE_KEY);
  return key ? { 'X-Demo-Key': key } : {};
}

export function hasDemoKey(): boolean {
  return 'X-Demo-Key' in demoHeaders();
}

// The role that the link names, until the visitor has it. Otherwise empty.
export function wantedDemoRole(): string {
  return tabStore.read(ROLE_KEY);
}

export function forgetDemoRole(): void {
  tabStore.write(ROLE_KEY, null);
}
