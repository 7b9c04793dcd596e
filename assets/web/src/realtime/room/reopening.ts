// Notices that a finished interview was reopened. Its socket is closed, so the page has to ask.
import { api } from '../../api/routes.ts';
import type { Id } from '../../api/types.ts';

const POLL_MS = 10_000;
// Half an hour. After that, the page asks only when the person returns to it.
const POLLS_MAX = 180;

// Returns how to stop.
export function watchReopening(id: Id, onreopened: () => void): () => void {
  const watching = new AbortController();
  const { signal } = watching;
  let polls = 0;

  async function check(): Promise<void> {
    if (document.hidden) return;
    const found = await api.interview(id).catch(() => null);
    const isOpen = found !== null && found.state !== 'finished' && found.state !== 'cancelled';
    if (isOpen && !signal.aborted) onreopened();
  }
  const timer = setInterval(() => {
    polls += 1;
    if (polls >= POLLS_MAX) clearInterval(timer);
    void check();
  }, POLL_MS);
  document.addEventListener('visibilitychange', () => void check(), { signal });
  window.addEventListener('focus', () => void check(), { signal });

  return () => {
    clearInterval(timer);
    watching.abort();
  };
}
