<!-- Which interview an undelivered email is about, and whether it can still arrive. -->
<script lang="ts">
  import type { Alert } from '../../shared/api/today.ts';
  import { nearTime } from '../../shared/rounds/times.ts';
  import { undeliveredText as s } from '#messages';

  let { alert }: { alert: Alert } = $props();
</script>

{#each alert.appointments as one (one.interview_id)}
  <p class="small soft">{s.interview({ when: nearTime(one.starts_at) })}</p>
{/each}
{#if alert.kind !== 'bounce'}<p class="small">{s.off}</p>{/if}
{#if alert.queued}<p class="small">{s.queued}</p>{/if}
