<!-- The number of open tasks, as a badge in the navigation. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { t } from '#messages';
  import { today, watchToday } from '../../shared/today/today.svelte.ts';

  onMount(watchToday);
</script>

{#if today.count > 0}
  <span class="badge warn">
    {today.count}<span class="hidden-text">&nbsp;{t.nav.waiting({ count: today.count })}</span>
  </span>
{/if}
