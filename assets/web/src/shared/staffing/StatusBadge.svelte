<!-- Whether a colleague is free for an interview. -->
<script lang="ts">
  import type { SubstituteStatus } from '../api/staffing.ts';
  import { staffingText } from '#messages';
  import Badge from '../../ui/Badge.svelte';

  let { status }: { status: SubstituteStatus } = $props();
  const TONES = {
    free: 'good',
    unknown: 'neutral',
    outside_hours: 'neutral',
    busy: 'warn',
  } as const;
</script>

<span><Badge tone={TONES[status]}>{staffingText.status[status]}</Badge></span>

<style>
  span {
    flex: none;
    margin-inline-start: auto;
  }
</style>
