<!-- A screen of the practice room with a heading and one decision. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import Notice from '../../parts/Notice.svelte';

  interface Props {
    title: string;
    problem: string;
    children?: Snippet;
    actions: Snippet;
    // Settings that few people need.
    below?: Snippet;
  }
  let { title, problem, children, actions, below }: Props = $props();

  let heading = $state<HTMLElement>();
  onMount(() => heading?.focus({ preventScroll: true }));
</script>

<section class="stack" aria-labelledby="prompt">
  <h2 id="prompt" tabindex="-1" bind:this={heading}>{title}</h2>
  {@render children?.()}
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  <div class="row">{@render actions()}</div>
  {@render below?.()}
</section>

<style>
  section {
    width: 100%;
    max-width: 34rem;
    margin-inline: auto;
    padding-block: clamp(1.5rem, min(10vh, 8vw), 9rem) var(--s6);
  }
  h2 {
    outline: none;
    font-size: 1.75rem;
    font-weight: 620;
    letter-spacing: -0.02em;
  }
  .row {
    margin-block-start: var(--s3);
  }
</style>
