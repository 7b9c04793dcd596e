<!-- Prints the page: by a button, and by a key. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { register } from '../commands.svelte.ts';
  import { reportText, t } from '#messages';

  let { look = 'button' }: { look?: 'button' | 'item' } = $props();
  const print = (): void => window.print();
  onMount(() => register([{ id: 'print', label: t.keys.print, keys: ['p'], run: print }]));
</script>

<button class={look} type="button" onclick={print}>{reportText.report.print}</button>
