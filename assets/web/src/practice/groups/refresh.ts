// Reloads what a component shows while its tab is visible, so that a coach sees a class at work.
import { onMount } from 'svelte';

const REFRESH_MS = 10_000;

export function keepFresh(load: () => Promise<unknown>, everyMs = REFRESH_MS): void {
  let isLoading = false;
  function refresh(): void {
    if (document.hidden || isLoading) return;
    isLoading = true;
    void load().finally(() => (isLoading = false));
  }
  onMount(() => {
    const timer = setInterval(refresh, everyMs);
    document.addEventListener('visibilitychange', refresh);
    return () => {
      clearInterval(timer);
      document.removeEventListener('visibilitychange', refresh);
    };
  });
}
