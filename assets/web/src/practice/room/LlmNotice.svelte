<!-- Tells a person, before they answer, what a language model receives. -->
<script lang="ts">
  import { session } from '../../session.svelte.ts';
  import { llmText } from '#messages';
</script>

{#if session.me?.careful_reader}
  <p class="small soft" data-announced>
    {llmText.announced({ model: session.me.careful_reader, withJob: session.me.llm_reads_job })}
  </p>
{/if}
