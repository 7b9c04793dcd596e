<!-- Whether the connection will do, in words: a few round trips to the server, and the room's own
     connection. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import type { Room } from '../room/room.svelte.ts';
  import { visit } from '#messages';
  import { TRIP_MS_MAX, TRIPS, verdict } from './line.ts';

  // `meeting`: whether sound and pictures go another way.
  let { room, meeting }: { room: Room; meeting: boolean } = $props();
  const s = visit.line;

  let trips = $state.raw<readonly (number | null)[] | null>(null);
  let testing = $state(false);
  let found = $derived(trips ? verdict(trips, room.link.state === 'open') : null);

  onMount(() => {
    void test();
    const online = (): void => void test();
    window.addEventListener('online', online);
    return () => window.removeEventListener('online', online);
  });

  async function test(): Promise<void> {
    if (testing) return;
    testing = true;
    trips = null;
    const all: (number | null)[] = [];
    for (let n = 0; n < TRIPS; n += 1) all.push(await trip());
    trips = all.slice(1);
    testing = false;
  }
  async function trip(): Promise<number | null> {
    const begun = performance.now();
    try {
      const signal = AbortSignal.timeout(TRIP_MS_MAX);
      const answer = await fetch('/livez', { cache: 'no-store', signal });
      return answer.ok ? performance.now() - begun : null;
    } catch {
      return null;
    }
  }
</script>

<section class="card stack tight" aria-labelledby="line">
  <h2 id="line">{s.title}</h2>
  <p role="status" data-line={found ?? 'testing'}>{found ? s.verdicts[found] : s.testing}</p>
  {#if meeting}<p class="small soft">{s.meeting}</p>{/if}
  <div>
    <button class="button" type="button" aria-disabled={testing} onclick={test}>{s.again}</button>
  </div>
</section>
