<!-- How something stands: a shape for each, so that no colour has to be told apart. -->
<script lang="ts">
  let { kind }: { kind: 'good' | 'warn' | 'fail' } = $props();
</script>

<svg class={kind} viewBox="0 0 32 32" width="20" height="20" aria-hidden="true">
  {#if kind === 'good'}
    <circle cx="16" cy="16" r="15" />
    <path d="M9.500 16.500l4.500 4.500 8.500-9.500" />
  {:else if kind === 'warn'}
    <path class="shape" d="M16 2.500 30.500 28.500h-29z" />
    <path d="M16 12v8M16 24v.010" />
  {:else}
    <path class="shape" d="M10 1.500h12l8.500 8.500v12L22 30.500H10L1.500 22V10z" />
    <path d="M16 8.500v9.500M16 23v.010" />
  {/if}
</svg>

<style>
  svg {
    flex: none;
    fill: none;
    stroke: var(--card);
    stroke-width: 3;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  circle,
  .shape {
    stroke: none;
  }
  .good circle {
    fill: var(--accent);
  }
  .warn .shape {
    fill: var(--warn);
  }
  .fail .shape {
    fill: var(--bad);
  }
</style>
