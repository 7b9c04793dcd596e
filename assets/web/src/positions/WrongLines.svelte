<!-- The lines of a pasted list that were not taken, each with the reason. -->
<script lang="ts">
  import Notice from '../parts/Notice.svelte';
  import { positions as s } from '../strings/positions.ts';

  let { wrong }: { wrong: { line: number; text: string; detail: string }[] } = $props();
</script>

{#if wrong.length > 0}
  <Notice kind="warn">
    <p>{s.adding.wrong(wrong.length)}</p>
    <ul class="small">
      {#each wrong as one (one.line)}
        <li>{s.adding.wrongLine(one.line, one.text, one.detail)}</li>
      {/each}
    </ul>
  </Notice>
{/if}

<style>
  ul {
    overflow-wrap: anywhere;
  }
</style>
