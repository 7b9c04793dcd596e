<!-- A dialog at the side of the window, for details that belong to the page behind it. -->
<script lang="ts">
  import type { ComponentProps } from 'svelte';
  import Modal from '../parts/Modal.svelte';

  let { open = $bindable(), ...modal }: ComponentProps<typeof Modal> = $props();
</script>

<div><Modal bind:open {...modal} /></div>

<style>
  div {
    display: contents;
  }
  div > :global(dialog) {
    width: min(34rem, 100vw);
    max-width: none;
    height: 100dvh;
    max-height: none;
    margin-block: 0;
    margin-inline: auto 0;
    border-width: 0;
    border-inline-start-width: 1px;
    border-radius: 0;
  }
</style>
