<!-- What a run in this browser is doing, or why it has no result. -->
<script lang="ts">
  import { padText } from '#messages';
  import type { Execution } from './execution.svelte.ts';
  import { languageName } from './languages.ts';

  let { execution, language }: { execution: Execution; language: string } = $props();
  const name = $derived(languageName(language));
</script>

{#if execution.phase}
  <p class="soft" role="status">
    {execution.phase === 'loading' ? padText.starting({ language: name }) : padText.running}
  </p>
{:else if execution.interruption === 'failed'}
  <p class="failed" role="alert">{padText.failed({ language: name })}</p>
{:else if execution.interruption}
  <p class="soft" role="status">{padText.stopped}</p>
{/if}

<style>
  .failed {
    color: var(--bad);
  }
</style>
