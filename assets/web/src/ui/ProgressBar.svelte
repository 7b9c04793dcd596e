<!-- Work in progress, with its name. Without `share` the end is not known. -->
<script lang="ts">
  import { percent } from '../formats.ts';

  let { label, share }: { label: string; share?: number } = $props();
  const uid = $props.id();
</script>

<div class="small soft">
  <span id={uid}>{label}</span>
  {#if share === undefined}
    <progress aria-labelledby={uid}></progress>
  {:else}
    <span class="number" aria-hidden="true">{percent(share)}</span>
    <progress aria-labelledby={uid} value={share}></progress>
  {/if}
</div>

<style>
  div {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: var(--s2);
  }
  progress {
    grid-column: 1 / -1;
    width: 100%;
    height: 0.625rem;
    accent-color: var(--accent);
  }
</style>
