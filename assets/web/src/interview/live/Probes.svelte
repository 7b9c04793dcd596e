<!-- The kit's follow-up questions, folded until they are needed. -->
<script lang="ts">
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import Askable from '../../rating/Askable.svelte';
  import { guide as s } from '#messages';
  import type { Interviewer } from './interviewer.svelte.ts';

  let { interviewer, probes }: { interviewer: Interviewer; probes: readonly string[] } = $props();
</script>

<details>
  <summary><ChevronRight />{s.probes({ n: probes.length })}</summary>
  <ul class="stack tight">
    {#each probes as text (text)}
      <Askable {text} asked={interviewer.sent.includes(text)} onask={() => interviewer.ask(text)} />
    {/each}
  </ul>
</details>

<style>
  details {
    padding-block-start: var(--s1);
    border-block-start: 1px solid var(--line);
  }
  summary {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-height: var(--target);
    color: var(--ink-soft);
    font-weight: 400;
    list-style: none;
  }
  [open] summary :global(svg) {
    rotate: 90deg;
  }
  ul {
    padding-block: var(--s1);
  }
</style>
