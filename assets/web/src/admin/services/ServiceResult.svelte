<!-- A running test, its result, or a service's latest failure with its fix. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { TestResult } from '../api/services.ts';
  import Notice from '../../parts/Notice.svelte';
  import { llmSetupText, services as s } from '#messages';
  import { quoted } from '../../lib/quoted.ts';
  import { sentence } from './message.ts';

  interface Props {
    busy: boolean;
    result: TestResult | null;
    // The test has a language model coach an answer, which takes longer.
    coaches?: boolean;
    children?: Snippet;
  }
  let { busy, result, coaches = false, children }: Props = $props();
</script>

{#if busy}
  <p class="row small soft" role="status">
    <progress aria-hidden="true"></progress>{coaches ? llmSetupText.sample.testing : s.testing}
  </p>
{:else if result}
  <Notice kind={result.ok ? 'good' : 'bad'}>
    <div class="text">
      <p><strong>{result.ok ? s.passed : result.fix}</strong></p>
      {#if result.feedback}
        {const { question, praise, step, duration_ms } = $derived(result.feedback)}
        {const seconds = $derived(Math.max(1, Math.round(duration_ms / 1000)))}
        <p class="small">{llmSetupText.sample.coached({ question, seconds })}</p>
        {#if praise}<p class="small">{quoted(praise)}</p>{/if}
        {#if step}<p class="small">{quoted(step)}</p>{/if}
      {:else}
        <p class="small">{sentence(result.what)}</p>
      {/if}
    </div>
    {@render children?.()}
  </Notice>
{/if}

<style>
  progress {
    width: 5rem;
    accent-color: var(--accent);
  }
  .text {
    overflow-wrap: anywhere;
  }
</style>
