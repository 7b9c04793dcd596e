<!-- What a run printed, as plain text. -->
<script lang="ts">
  import { padText } from '#messages';

  let { run }: { run: { output: string; status: string; truncated?: boolean } } = $props();
</script>

{#if run.output}
  <pre>{run.output}</pre>
{:else if run.status === 'ok'}
  <p class="soft">{padText.noOutput}</p>
{/if}
{#if run.truncated}<p class="soft small">{padText.truncated}</p>{/if}

<style>
  pre {
    margin: 0;
    font: var(--small) / 1.55 var(--mono);
    overflow-wrap: anywhere;
    white-space: pre-wrap;
  }
</style>
