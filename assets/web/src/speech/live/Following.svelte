<!-- A log that follows its newest line until somebody scrolls up. -->
<script lang="ts">
  import { onMount, type Snippet, tick, untrack } from 'svelte';
  import { steps } from '../../parts/steps.ts';
  import { t } from '#messages';

  interface Props {
    label: string;
    // How many lines there are, and the words that are being said after them.
    count: number;
    tail?: string;
    // False for what is read from its beginning, afterwards.
    running: boolean;
    // Whether what comes is news.
    live: boolean;
    children: Snippet;
  }
  let { label, count, tail = '', running, live, children }: Props = $props();
  // This close to the end counts as being there: scrolling rarely lands on the exact pixel.
  const NEAR_PX = 24;

  let box = $state<HTMLElement>();
  let following = $state(untrack(() => running));
  let seen = $state(0);
  let height = $state(0);
  let top = 0;
  let fresh = $derived(count - seen);

  onMount(() => steps([t.keys.nextLine, t.keys.lineBefore], () => box?.children));

  $effect(() => {
    void [tail, height];
    const now = count;
    if (!following) return;
    seen = now;
    // Whoever corrects a line keeps it in sight.
    if (box?.querySelector('textarea')) return;
    void tick().then(() => box?.scrollTo({ top: box.scrollHeight }));
  });

  function scrolled(): void {
    if (!box || !running) return;
    // The end also moves away when a line arrives or the log gets smaller, which is not scrolling.
    const isAtEnd = box.scrollHeight - box.scrollTop - box.clientHeight < NEAR_PX;
    following = isAtEnd || (following && box.scrollTop >= top);
    top = box.scrollTop;
    if (following) seen = count;
  }
  function toEnd(): void {
    following = true;
    box?.focus();
  }
</script>

<!-- It scrolls, so that keyboards must be able to reach it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<div
  class="lines"
  role="log"
  aria-live={live ? 'polite' : 'off'}
  aria-label={label}
  tabindex="0"
  bind:this={box}
  bind:clientHeight={height}
  onscroll={scrolled}
>
  {@render children()}
</div>
{#if running && !following && fresh > 0}
  <div><button class="button" type="button" onclick={toEnd}>{t.room.newLines({ n: fresh })}</button></div>
{/if}

<style>
  .lines {
    position: relative;
    display: flex;
    flex-direction: column;
    gap: var(--s4);
    overflow-y: auto;
    overscroll-behavior: contain;
  }
</style>
