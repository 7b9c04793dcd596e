<!-- How many of the latest answers the language model coached, and why it did not coach the others. -->
<script lang="ts">
  import type { Service } from '../api/services.ts';
  import { llmSetupText } from '#messages';

  let { coaching }: { coaching: NonNullable<Service['coaching']> } = $props();
  const s = llmSetupText.coached;
  const reasons: Record<string, string | undefined> = s.reasons;
  let missed = $derived(Object.entries(coaching.not_coached).sort(([, a], [, b]) => b - a));
  let count = $derived(missed.reduce((left, [, n]) => left - n, coaching.answers));
</script>

<div class="small" data-coached>
  <p>{s.count({ count, of: coaching.answers })}</p>
  {#if missed.length > 0}
    <ul class="soft">
      {#each missed as [code, n] (code)}
        <li>{s.missed({ n, reason: reasons[code] ?? code })}</li>
      {/each}
    </ul>
  {/if}
  <p class="soft">{s.notCounted}</p>
</div>
