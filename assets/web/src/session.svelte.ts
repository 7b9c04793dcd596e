// Who is signed in. The proof is a cookie that no script can read; here is only the name for it.
import { tick } from 'svelte';
import { forgetPerson } from './lib/storage.ts';
import { ApiError, onRefusals } from './api/client.ts';
import { api } from './api/routes.ts';
import type { Me } from './api/types.ts';
import { reportZone } from './lib/timeZone.ts';
import { go } from './router.svelte.ts';
import { t } from '#messages';
import { reportLanguage } from './lib/browserLanguage.ts';

let me = $state<Me | null>(null);
let known = $state(false);
let trouble = $state<ApiError | null>(null);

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
};

export async function load(): Promise<void> {
  trouble = null;
  try {
    me = await api.me();
    reportZone(me);
    reportLanguage(me);
  } catch (error) {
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
  const { noCookies, noCookiesInClear } = t.errors;
  throw trouble ?? new Error(location.protocol === 'https:' ? noCookies : noCookiesInClear);
}

export function showPurpose(purpose: Me['purpose']): void {
  if (me) me.purpose = purpose;
}

export async function signOut(): Promise<void> {
  try {
    await api.signOut();
  } finally {
    me = null;
    go('/signin');
    // A page saves its draft as it closes.
    await tick();
    forgetPerson();
  }
}

// Pages that people without an account may see.
const OPEN = [
  '/signin', '/setup', '/invite', '/reset-password', '/shared', '/book', '/groups/join',
];

export function isOpen(path: string): boolean {
  return OPEN.includes(path) || /^\/(apply\/|careers\/?$)/.test(path);
}

export function watch(): void {
  onRefusals({
    signedOut: () => {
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
