<!-- A running test, its result, or a service's latest failure with its fix. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { TestResult } from '../api/services.ts';
  import Notice from '../../parts/Notice.svelte';
  import { services as s } from '#messages';
  import { sentence } from './message.ts';

  interface Props {
    busy: boolean;
    result: TestResult | null;
    children?: Snippet;
  }
  let { busy, result, children }: Props = $props();
</script>

{#if busy}
  <p class="row small soft" role="status"><progress aria-hidden="true"></progress>{s.testing}</p>
{:else if result}
  <Notice kind={result.ok ? 'good' : 'bad'}>
    <div class="text">
      <p><strong>{result.ok ? s.passed : result.fix}</strong></p>
      <p class="small">{sentence(result.what)}</p>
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
