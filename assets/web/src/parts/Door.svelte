<!-- The narrow page around the forms of people who are not inside yet. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import PageHead from './PageHead.svelte';

  let { title, about, children }: { title: string; about?: string; children: Snippet } = $props();
</script>

<div class="door">
  <PageHead {title} {...about ? { about } : {}} />
  {@render children()}
</div>

<style>
  .door {
    --target: 2.75rem;
    display: flex;
    flex-direction: column;
    gap: var(--s5);
    max-width: 24rem;
    margin-inline: auto;
    padding-block-start: clamp(0rem, 9vh, 6rem);
  }
</style>
