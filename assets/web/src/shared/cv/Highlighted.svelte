<!-- A text with the words of a search marked. -->
<script lang="ts">
  import { highlight } from './highlight.ts';

  let { text, search }: { text: string; search: string } = $props();
</script>

{#each highlight(text, search) as part, n (n)}
  {#if part.isMatch}<mark>{part.text}</mark>{:else}{part.text}{/if}
{/each}

<style>
  mark {
    border-radius: 0.1875rem;
    background: var(--mark);
    color: inherit;
  }
</style>
