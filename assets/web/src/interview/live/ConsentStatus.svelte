<!-- For staff: what each candidate answered, and whether they are being transcribed. -->
<script lang="ts">
  import Lazy from '../../ui/Lazy.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { access, guide } from '#messages';
  import type { Meeting } from './meeting.svelte.ts';

  let { meeting }: { meeting: Meeting } = $props();
  const s = guide.consent;
  let { room, consent } = $derived(meeting);

  function sentence(person: string): typeof s.given {
    const given = consent.of(person);
    if (!given) return given === null ? s.open : s.declined;
    const isPossible = meeting.agreed !== false && !meeting.speechProblemOf(person);
    if (room.view.state !== 'live' || room.link.state !== 'open' || !isPossible) return s.given;
    return meeting.isTranscribed(person) ? s.on : s.off;
  }
</script>

{#if consent.value}
  <ul class="small soft">
    {#each meeting.candidates as { person_id, display_name } (person_id)}
      <li>{sentence(person_id)({ name: display_name })}</li>
      {#if consent.of(person_id) !== false && meeting.speechProblemOf(person_id)}
        <li>
          <Lazy quiet load={() => import('./SpeechProblem.svelte')}>
            {#snippet children(Problem)}<Problem plain {meeting} person={person_id} />{/snippet}
          </Lazy>
        </li>
      {/if}
    {/each}
  </ul>
  {#if consent.reversed}<Notice kind="warn" text={access.consentReversedForStaff} />{/if}
{/if}
