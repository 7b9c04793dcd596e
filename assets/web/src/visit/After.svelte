<!-- After a live interview. The candidate sees what was kept; interviewers go on to their scorecard. -->
<script lang="ts">
  import type { Room } from '../room/room.svelte.ts';
  import { go } from '../router.svelte.ts';
  import { session } from '../session.svelte.ts';
  import { t, visit } from '#messages';
  import Kept from './Kept.svelte';
  import UnsentAnswers from '../interview/live/UnsentAnswers.svelte';

  let { id, room }: { id: string; room: Room } = $props();
  const s = visit.after;
  let cancelled = $derived(room.view.state === 'cancelled');
  let decides = $derived(session.me?.role === 'manager' || session.me?.role === 'admin');
  // What was written last must have arrived before the page is left.
  let settled = $derived(room.waiting.length === 0 || room.link.state === 'ended');

  $effect(() => {
    if (room.view.asks && !cancelled && settled) go(`/scorecards/${id}`, { replace: true });
  });
</script>

{#if room.view.asks || room.view.watches}
  <section class="card stack" aria-labelledby="over">
    <h2 id="over">{cancelled ? s.cancelled : s.over}</h2>
    {#if cancelled || (room.view.watches && !decides)}
      {#if !cancelled}<p>{s.listened}</p>{/if}
      <p><a class="button" href="/">{t.missing.home}</a></p>
    {:else if room.view.asks}
      <p>{s.cardAbout}</p>
      <p><a class="button primary" href="/scorecards/{id}">{s.card}</a></p>
    {:else}
      <p><a class="button primary" href="/debriefs/{id}">{s.debrief}</a></p>
    {/if}
  </section>
{:else}
  <Kept {id} {cancelled}><UnsentAnswers {room} /></Kept>
{/if}
