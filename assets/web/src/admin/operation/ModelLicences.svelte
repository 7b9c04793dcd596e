<!-- A model's name and licence, and on request those of its companions. -->
<script lang="ts">
  import type { ModelChoice } from '../../shared/api/models.ts';
  import { models as s } from '#messages';

  let { choice }: { choice: ModelChoice } = $props();
  let [main, ...companions] = $derived(choice.parts);
</script>

{#if main}
  <p class="soft">
    {s.licence({ name: main.name, licence: main.licence })}
    {#if choice.size === 'parakeet'}
      · <a href="/help/models#parakeet-or-whisper" target="_blank">{s.credit}</a>
    {/if}
  </p>
{/if}
{#if companions.length > 0}
  <details class="soft">
    <summary>{s.companions}</summary>
    {#each companions as { name, licence } (name)}<p>{s.licence({ name, licence })}</p>{/each}
  </details>
{/if}

<style>
  p {
    max-width: none;
  }
  summary {
    min-height: 1.5rem;
    padding-block: 0.125rem;
    font-weight: inherit;
  }
</style>
