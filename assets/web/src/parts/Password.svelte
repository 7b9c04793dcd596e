<!-- A password field that can be read while it is typed. -->
<script lang="ts">
  import { t } from '#messages';
  import Field from './Field.svelte';

  interface Props {
    value: string;
    name?: string;
    label?: string;
    fresh?: boolean;
    error?: string | undefined;
  }
  let {
    value = $bindable(),
    name = 'password',
    label = t.password.label,
    fresh = false,
    error,
  }: Props = $props();
  let shown = $state(false);
</script>

<Field
  {name}
  {label}
  {error}
  {...fresh ? { about: t.password.about } : {}}
>
  {#snippet children(wiring)}
    <div class="pair">
      <input
        {...wiring}
        class="input"
        type={shown ? 'text' : 'password'}
        autocomplete={fresh ? 'new-password' : 'current-password'}
        autocapitalize="off"
        spellcheck="false"
        bind:value
      />
      <button
        class="button quiet"
        type="button"
        aria-label={shown ? t.password.hide : t.password.show}
        aria-pressed={shown}
        onclick={() => (shown = !shown)}
      >
        <svg viewBox="0 0 24 24" width="20" height="20" aria-hidden="true">
          <path d="M2 12s3.600-6.500 10-6.500S22 12 22 12s-3.600 6.500-10 6.500S2 12 2 12z" />
          <circle cx="12" cy="12" r="3" />
          {#if shown}<path d="M4 20 20 4" />{/if}
        </svg>
      </button>
    </div>
  {/snippet}
</Field>

<style>
  .pair {
    position: relative;
  }
  .pair .input {
    padding-inline-end: 3.25rem;
  }
  .pair .button {
    position: absolute;
    inset-block-start: 0;
    inset-inline-end: 0;
    padding: 0;
    color: var(--ink-soft);
  }
  svg {
    fill: none;
    stroke: currentcolor;
    stroke-width: 1.7;
    stroke-linecap: round;
  }
</style>
