<!-- For staff: what each candidate answered, and whether they are being transcribed. -->
<script lang="ts">
  import Notice from '../parts/Notice.svelte';
  import { access } from '../strings/access.ts';
  import { guide } from '../strings/guide.ts';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting }: { meeting: Meeting } = $props();
  const s = guide.consent;
  let { room, consent } = $derived(meeting);

  function sentence(person: string): (name: string) => string {
    const given = consent.of(person);
    if (!given) return given === null ? s.open : s.declined;
    if (room.view.state !== 'live' || !room.listening.available) return s.given;
    return room.here?.some((one) => one.person_id === person && one.transcribing) ? s.on : s.off;
  }
</script>

{#if consent.value}
  <ul class="small soft">
    {#each meeting.candidates as { person_id, display_name } (person_id)}
      <li>{sentence(person_id)(display_name)}</li>
    {/each}
  </ul>
  {#if consent.reversed}<Notice kind="warn" text={access.consentReversedForStaff} />{/if}
{/if}
