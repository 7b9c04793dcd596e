<!-- Warns if a date that was chosen by hand is one of the organisation's days off. -->
<script lang="ts">
  import Notice from '../../parts/Notice.svelte';
  import { loadDaysOff, warningsFor } from './daysOff.ts';

  let { dates }: { dates: readonly string[] } = $props();
  const daysOff = loadDaysOff();
  let text = $derived(warningsFor(dates, daysOff.value ?? []).join(' '));
</script>

{#if text}<Notice kind="warn" {text} />{/if}
