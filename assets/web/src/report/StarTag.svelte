<!-- The part a sentence plays: letter, word and shape, so that colour alone says nothing. -->
<script lang="ts">
  import type { Star } from '../api/types.ts';
  import { signalText } from '#messages';

  let { star, short = false }: { star: Star; short?: boolean } = $props();
  let tag = $derived(signalText.stars[star] ?? signalText.stars.other);
</script>

<span class="tag {star}" data-star={star}>
  <svg viewBox="0 0 20 20" width="18" height="18" aria-hidden="true">
    {#if star === 'situation'}<circle cx="10" cy="10" r="9" />
    {:else if star === 'task'}<rect x="1.500" y="1.500" width="17" height="17" rx="3" />
    {:else if star === 'action'}<path d="M10 1 19.500 18H.5z" />
    {:else if star === 'result'}<path d="M10 .5 19.500 10 10 19.500.5 10z" />
    {:else if star === 'reflection'}<path d="M5.500 2h9l4.500 8-4.500 8h-9L1 10z" />
    {:else}<path class="none" d="M4 10h12" />{/if}
    {#if star !== 'other'}
      <text x="10" y={star === 'action' ? 16 : 14} text-anchor="middle">{tag.letter}</text>
    {/if}
  </svg><span class={short || star === 'other' ? 'hidden-text' : 'word'}>{tag.word}</span>
</span>

<style>
  .tag {
    display: inline-flex;
    align-items: center;
    gap: 0.25rem;
    margin-inline-end: 0.3rem;
    vertical-align: -0.2em;
    white-space: nowrap;
  }
  .word {
    color: var(--ink-soft);
    font-size: 0.75rem;
    font-weight: 600;
    line-height: 1;
  }
  text {
    fill: #10221a;
    font: 700 11px var(--font);
  }
  .action text {
    font-size: 9.5px;
  }
  .situation svg {
    fill: var(--star-s);
  }
  .task svg {
    fill: var(--star-t);
  }
  .action svg {
    fill: var(--star-a);
  }
  .result svg {
    fill: var(--star-r);
  }
  .reflection svg {
    fill: var(--star-l);
  }
  .none {
    stroke: var(--edge);
    stroke-width: 2;
  }
</style>
