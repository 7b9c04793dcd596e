<!-- Questions and answers in order. It follows the newest line until somebody scrolls up. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import type { Id } from '../api/types.ts';
  import { clock } from '../formats.ts';
  import { steps } from '../parts/steps.ts';
  import { t } from '../strings.ts';
  import { inOrder, type Line } from './fold.ts';

  interface Props {
    lines: readonly Line[];
    live: boolean;
    // Whether every answer is of whoever looks.
    own: boolean;
    // Where several people talk: who said it, if that is known.
    nameOf?: (person: Id) => string | undefined;
  }
  let { lines, live, own, nameOf }: Props = $props();
  // This close to the end counts as being there: scrolling rarely lands on the exact pixel.
  const NEAR_PX = 24;
  const uid = $props.id();
  let names = $derived({
    question: t.room.asked,
    answer: own ? t.room.answered : t.room.anAnswer,
    said: t.room.said,
  });

  let box = $state<HTMLElement>();
  let following = $state(true);
  let seen = $state(0);
  let fresh = $derived(lines.length - seen);
  const whose = ({ kind, by }: Line): string =>
    (kind !== 'question' && by && nameOf?.(by)) || names[kind];

  onMount(() => steps([t.keys.nextLine, t.keys.lineBefore], () => box?.children));
  $effect(() => {
    const count = lines.length;
    if (!following) return;
    seen = count;
    void tick().then(() => box?.scrollTo({ top: box.scrollHeight }));
  });

  function scrolled(): void {
    if (!box) return;
    following = box.scrollHeight - box.scrollTop - box.clientHeight < NEAR_PX;
    if (following) seen = lines.length;
  }
  function toEnd(): void {
    following = true;
    box?.focus();
  }
</script>

<section class="card log" aria-labelledby="log-{uid}">
  <h2 id="log-{uid}">{t.room.logTitle}</h2>
  <!-- It scrolls, so that keyboards must be able to reach it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="lines"
    role="log"
    aria-live={live ? 'polite' : 'off'}
    aria-label={t.room.logLabel}
    tabindex="0"
    bind:this={box}
    onscroll={scrolled}
  >
    {#each inOrder(lines) as line (line.seq)}
      <div class="line {line.kind}">
        <p class="eyebrow">
          {whose(line)} <time class="number" datetime={line.at}>{clock(line.at)}</time>
        </p>
        <p class="words">{line.text}</p>
      </div>
    {:else}
      <p class="soft">{t.room.logEmpty}</p>
    {/each}
  </div>
  {#if !following && fresh > 0}
    <button class="button primary new" type="button" onclick={toEnd}
      >{t.room.newLines(fresh)}</button
    >
  {/if}
</section>

<style>
  .log {
    position: relative;
    display: flex;
    flex-direction: column;
    gap: var(--s3);
  }
  .lines {
    display: flex;
    flex-direction: column;
    gap: var(--s4);
    max-height: 24rem;
    overflow-y: auto;
    overscroll-behavior: contain;
  }
  .line {
    padding-inline-start: var(--s4);
    border-inline-start: 3px solid var(--line);
  }
  .answer {
    border-color: var(--accent);
  }
  .question .words {
    font-weight: 560;
  }
  .answer .words {
    white-space: pre-line;
  }
  .new {
    position: absolute;
    inset-block-end: var(--s4);
    inset-inline-end: var(--s4);
    border-radius: 99rem;
  }
</style>
