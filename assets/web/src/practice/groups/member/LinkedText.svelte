<!-- Plain text whose web addresses open in a new tab. -->
<script lang="ts">
  import { withLinks } from './links.ts';

  let { text }: { text: string } = $props();
</script>

<p dir="auto">
  {#each withLinks(text, location.href) as { text: words, href }, index (index)}
    {#if href}<a {href} target="_blank" rel="noreferrer">{words}</a>{:else}{words}{/if}
  {/each}
</p>

<style>
  p {
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
</style>
