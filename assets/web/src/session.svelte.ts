// Who is signed in. The proof is a cookie that no script can read; here is only the name for it.
import { tick } from 'svelte';
import { hasUnstoredText, watchActivity } from './lib/activity.ts';
import { http } from './lib/api/http.ts';
import { takeRemember } from './lib/signOn.ts';
import { allowDrafts, forgetPerson, hasDrafts } from './lib/storage.ts';
import { ApiError, errorOf, onRefusals, saying } from './api/client.ts';
import { api } from './api/routes.ts';
import type { Me } from './api/types.ts';
import { reportZone } from './lib/timeZone.ts';
import { go } from './router.svelte.ts';
import { t } from '#messages';
import { reportLanguage } from './lib/browserLanguage.ts';
import { toast } from './ui/toast.svelte.ts';

// Typing and reading send no requests, so the page reports them at least this often.
const REPORT_MS_MAX = 300_000;

let me = $state<Me | null>(null);
let known = $state(false);
let trouble = $state<ApiError | null>(null);
let isLocked = $state(false);
let unlockError = $state('');
let answerWarning = $state<((isConfirmed: boolean) => void) | null>(null);
let hasEnded = false;
let reportedAt = 0;
let otherTabs: BroadcastChannel | undefined;

export const session = {
  get me(): Me | null {
    return me;
  },
  // False until the server has said who this is.
  get known(): boolean {
    return known;
  },
  get trouble(): ApiError | null {
    return trouble;
  },
  // The session has ended, and the page waits behind a cover because it holds typed text.
  get isLocked(): boolean {
    return isLocked;
  },
  // Why the last check for a new session failed.
  get unlockError(): string {
    return unlockError;
  },
  // Set while the person is asked whether signing out may delete their drafts.
  get answerWarning(): typeof answerWarning {
    return answerWarning;
  },
};

function isSignedOut(error: unknown): boolean {
  return error instanceof ApiError && error.status === 401;
}

export async function load(): Promise<void> {
  trouble = null;
  try {
    const found = await api.me();
    if (takeRemember()) await http.post('/me/remember').catch(() => toast.fail(t.session.notRemembered));
    me = found;
    reportedAt = Date.now();
    allowDrafts();
    otherTabs?.postMessage(me.id);

    if (!me.needs_second_factor) {
      reportZone(me);
      reportLanguage(me);
    }
  } catch (error) {
    if (isLocked) return;
    hasEnded = error instanceof ApiError && error.code === 'auth.expired';
    me = null;
    const expected =
      error instanceof ApiError && (error.status === 401 || error.code === 'setup.needed');
    if (!expected && error instanceof ApiError) trouble = error;
  }
  known = true;
}

// After somebody has proven who they are. Where the browser keeps no cookie, everything would look as
// if nothing had happened, again and again.
export async function enter(): Promise<void> {
  await load();
  if (me) return;
  // An admin's reset link does not replace a required second factor.
  if (hasEnded && location.pathname === '/invite') {
    go('/signin', { replace: true });
    return toast.show(t.session.signInAgain);
  }

  const { noCookies, noCookiesInClear } = t.errors;
  throw trouble ?? new Error(location.protocol === 'https:' ? noCookies : noCookiesInClear);
}

export function showPurpose(purpose: Me['purpose']): void {
  if (me) me.purpose = purpose;
}

// Asks first if signing out would delete unsent work.
export async function confirmSignOut(): Promise<boolean> {
  if (!hasDrafts() && !isLocked) return true;

  const isConfirmed = await new Promise<boolean>((resolve) => (answerWarning = resolve));
  answerWarning = null;
  return isConfirmed;
}

export async function signOut(): Promise<void> {
  if (!(await confirmSignOut())) return;

  try {
    await api.signOut();
  } catch (error) {
    if (!isSignedOut(error)) return toast.fail(t.session.stillSignedIn);
  }

  otherTabs?.postMessage(null);
  await leave();
}

async function leave(): Promise<void> {
  me = null;
  isLocked = false;
  go('/signin');
  // A page saves its draft as it closes.
  await tick();
  forgetPerson();
}

// Covers the page if leaving it would lose text, and returns whether it is covered.
function lock(): boolean {
  const isWorking = me !== null && !me.needs_second_factor && !isOpen(location.pathname);
  isLocked ||= isWorking && hasUnstoredText();
  return isLocked;
}

// Uncovers the page if its owner has signed in again. Another person gets their own home page.
export async function unlock(): Promise<void> {
  unlockError = '';
  const found = await api.me().catch((error: unknown) => {
    if (!isSignedOut(error)) unlockError = saying(error);
    return null;
  });
  if (!found || found.needs_second_factor) return;

  if (found.id === me?.id) isLocked = false;
  else await switchPerson();
}

// Tabs share the cookie, so a page must not go on under the name of its earlier owner.
async function follow(personId: string | null): Promise<void> {
  if (!me) return;

  if (personId === null) await leave();
  else if (personId !== me.id) await switchPerson();
  else if (isLocked) await unlock();
}

async function switchPerson(): Promise<void> {
  if (isOpen(location.pathname)) return load();

  // Closing the page first lets it save its draft, and keeps it from blocking the navigation.
  me = null;
  known = false;
  await tick();
  location.replace('/');
}

function askForFactor(): void {
  if (me && !lock()) me.needs_second_factor = true;
}

// A room also closes if the session only lacks a second factor. The API client is not used, because
// it would leave the page if the session has ended.
export async function checkFactor(): Promise<void> {
  try {
    const response = await fetch('/api/v1/me', { cache: 'no-store' });
    if (!response.ok) throw await errorOf(response, 'GET /me');
    if (((await response.json()) as Me).needs_second_factor) askForFactor();
  } catch (error) {
    if (!isSignedOut(error)) toast.fail(saying(error));
  }
}

function reportActivity(): void {
  if (!me || isLocked) return;

  const interval = Math.min(me.session_idle_seconds * 100, REPORT_MS_MAX);
  if (Date.now() - reportedAt >= interval) {
    reportedAt = Date.now();
    // A failed report renewed nothing, so the next one is due after a tenth of the interval.
    api.me().catch(() => (reportedAt -= interval * 0.9));
  }
}

// Pages that people without an account may see.
const OPEN = [
  '/signin', '/setup', '/invite', '/link', '/reset-password', '/shared', '/book', '/groups/join',
  '/unsubscribe',
];

export function isOpen(path: string): boolean {
  return OPEN.includes(path) || /^\/(apply\/|(application|careers)\/?$)/.test(path);
}

export function watch(): void {
  watchActivity(reportActivity);

  otherTabs = new BroadcastChannel('greenroom.session');
  otherTabs.onmessage = ({ data }: MessageEvent<string | null>) => void follow(data);

  onRefusals({
    factorNeeded: askForFactor,
    signedOut: () => {
      if (lock()) return;
      me = null;
      known = true;
      if (isOpen(location.pathname)) return;
      // With its filters: a comparison is nothing without its people.
      const back = location.pathname + location.search;
      go(back === '/' ? '/signin' : `/signin?next=${encodeURIComponent(back)}`, { replace: true });
    },
    setupNeeded: () => {
      me = null;
      known = true;
      if (location.pathname !== '/setup') go('/setup', { replace: true });
    },
  });
}
