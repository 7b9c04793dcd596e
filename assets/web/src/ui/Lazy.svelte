<!-- Loads a component on demand. After an upgrade the old script files are gone, so a failed load
     offers a reload. -->
<script lang="ts" generics="Loaded">
  import { type Snippet, untrack } from 'svelte';
  import { t } from '#messages';
  import Notice from '../parts/Notice.svelte';

  interface Props {
    load: () => Promise<{ default: Loaded }>;
    // Shows nothing while it loads.
    quiet?: boolean;
    children: Snippet<[Loaded]>;
  }
  let { load, quiet = false, children }: Props = $props();
  const loading = untrack(() => load());
</script>

{#await loading}
  {#if !quiet}<p class="soft loading" role="status">{t.loading}</p>{/if}
{:then module}
  {@render children(module.default)}
{:catch}
  <Notice kind="bad" text={t.errors.chunk}>
    <button class="button" type="button" onclick={() => location.reload()}>
      {t.errors.reload}
    </button>
  </Notice>
{/await}

<style>
  /* A cached script arrives within this time, and the text would only flicker. */
  .loading {
    animation: appear 0s 200ms backwards;
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
</style>
