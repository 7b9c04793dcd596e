<!-- The code behind an answer: the person's own with its test result, and the worked solution. -->
<script lang="ts">
  import Lazy from '../../ui/Lazy.svelte';
  import { reviewText as s } from '#messages';
  import Segmented from '../../ui/Segmented.svelte';
  import type { WrittenCode } from './practiceCode.ts';
  import TestsBadge from './TestsBadge.svelte';

  let { code }: { code: WrittenCode } = $props();
  const OPTIONS = [
    { value: 'own', label: s.code.yours },
    { value: 'solution', label: s.code.solution },
  ] as const;

  let chosen = $state<'own' | 'solution'>('own');
  let shown = $derived((chosen === 'solution' && code.solution) || code);
</script>

<div class="stack tight" data-answer-code>
  <div class="row apart">
    {#if code.solution}
      <Segmented label={s.code.compare} options={OPTIONS} bind:value={chosen} />
    {:else}
      <h3 class="eyebrow">{s.code.yours}</h3>
    {/if}
    {#if chosen === 'own' && code.tests}
      <p class="small soft">
        <TestsBadge tests={code.tests} />
        {#if code.tests.isOutdated}{s.code.outdated}{/if}
      </p>
    {/if}
  </div>
  {#if shown.text === ''}
    <p class="soft">{s.code.none}</p>
  {:else}
    <Lazy load={() => import('../../realtime/pad/CodeView.svelte')}>
      {#snippet children(CodeView)}
        <CodeView
          code={shown.text}
          language={shown.language}
          label={chosen === 'own' ? s.code.yours : s.code.solution}
        />
      {/snippet}
    </Lazy>
  {/if}
</div>
