<!-- The editor's two columns. The heading and a failed save stay in view where there is room. -->
<script lang="ts">
  import type { Snippet } from 'svelte';

  let { head, children, alert, side }: Record<'head' | 'children' | 'alert' | 'side', Snippet> =
    $props();
</script>

<div class="editor">
  <div class="kit stack">
    <div class="top">{@render head()}</div>
    {@render children()}
    <div class="alert">{@render alert()}</div>
  </div>
  <div class="side">{@render side()}</div>
</div>

<style>
  .top :global(h1) {
    overflow-wrap: anywhere;
  }
  .kit :global(form :is(input, select, textarea, button, summary)) {
    scroll-margin-block: 6rem;
  }
  @media (max-width: 40rem) {
    .top :global(.words) {
      flex-basis: 100%;
    }
    .top :global(:is(.head > .row, [data-save])) {
      flex: 1;
    }
  }
  @media (min-height: 40rem) {
    .alert {
      position: sticky;
      inset-block-end: calc(var(--bottom-bar) + var(--s3));
      z-index: 5;
    }
  }
  @media screen and (min-width: 72rem) and (min-height: 30rem) {
    :global(#main):has(.editor) {
      max-width: none;
      padding: 0;
    }
    .editor {
      display: grid;
      grid-template-columns: minmax(0, 1fr) clamp(20rem, 29vw, 28rem);
    }
    .kit {
      width: 100%;
      max-width: 58rem;
      margin-inline: auto;
      padding: 0 var(--s6) var(--s8);
    }
    .top {
      position: sticky;
      inset-block-start: 0;
      z-index: 5;
      margin: 0 calc(-1 * var(--s2)) calc(-1 * var(--s2));
      padding: var(--s5) var(--s2) var(--s2);
      background: var(--paper);
    }
    .top > :global(.head) {
      align-items: center;
    }
    .side {
      position: sticky;
      inset-block-start: 0;
      height: 100vh;
      overflow-y: auto;
      border-inline-start: 1px solid var(--line);
      padding: 1.5rem;
    }
  }
</style>
