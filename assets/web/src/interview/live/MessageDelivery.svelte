<!-- Tells a candidate who has, and who has not, been told about their last message. -->
<script lang="ts">
  import { http } from '../../lib/api/http.ts';
  import type { Schemas } from '../../lib/api/schemas.ts';
  import { deliveryText as s } from '#messages';
  import { Resource } from '../../ui/resource.svelte.ts';
  import type { Meeting } from './meeting.svelte.ts';
  import { isAhead } from './rules.ts';

  let { meeting }: { meeting: Meeting } = $props();
  // The server queues emails every few seconds. A mail server that is down takes longer.
  const [FIRST_MS, LONGEST_MS] = [1_000, 30_000];
  const delivery = new Resource<Schemas['MessageDeliveryResponse']>(() =>
    http.get('/interviews/{id}/messages/delivery', { path: { id: meeting.room.id } }),
  );
  let waitMs = $state(FIRST_MS);
  let present = $derived(meeting.others((one) => one.part === 'interviewer'));
  let outcome = $derived(isAhead(meeting.room.view) ? delivery.value?.state : 'chat_only');

  $effect(() => {
    if (outcome && outcome !== 'pending') return;
    const timer = setInterval(() => {
      waitMs = Math.min(LONGEST_MS, 1.5 * waitMs);
      void delivery.load();
    }, waitMs);
    return () => clearInterval(timer);
  });
</script>

<p class="small soft" role="status">
  {#if present.length > 0}{s.present({ people: present, count: present.length })}{:else}{s.absent}
    {outcome && s.states[outcome]}{/if}
</p>
