<!-- The choice between the system's colours, light and dark. -->
<script lang="ts">
  import { t } from '#messages';
  import { theme, type Theme } from '../../theme.svelte.ts';

  const THEMES: readonly Theme[] = ['system', 'light', 'dark'];
</script>

<div role="group" aria-label={t.nav.theme}>
  {#each THEMES as option (option)}
    <button
      type="button"
      aria-pressed={theme.value === option}
      onclick={() => (theme.value = option)}
    >
      {t.nav.themes[option]}
    </button>
  {/each}
</div>

<style>
  div {
    display: flex;
    margin: var(--s1);
    border-radius: var(--round);
    background: var(--sunken);
  }
  button {
    flex: 1;
    min-height: var(--target);
    border: 1px solid transparent;
    border-radius: var(--round);
    background: none;
    color: var(--ink-soft);
    font-size: var(--small);
    cursor: pointer;
  }
  [aria-pressed='true'] {
    border-color: var(--edge);
    background: var(--card);
    color: var(--ink);
    font-weight: 600;
  }
</style>
