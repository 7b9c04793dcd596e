<!-- How far the download of the models has come. -->
<script lang="ts">
  import { navigation as s } from '#messages';
  import ProgressBar from '../../ui/ProgressBar.svelte';
  import { modelInstall } from '../../admin/setup/modelInstall.svelte.ts';
</script>

{#if modelInstall.share !== null}
  <div><ProgressBar label={s.installing} share={modelInstall.share} /></div>
{/if}

<style>
  div {
    padding: var(--s2);
  }
</style>
