<!-- A decorative icon of the feedback. -->
<script lang="ts">
  const CIRCLE = 'M12 2a10 10 0 1 0 0 20 10 10 0 0 0 0-20';
  const PATHS = {
    confirmed: `${CIRCLE}M8.500 12l2.500 2.500 4.500-5`,
    claimed: 'm5 12.500 4.500 4.500L19 7.500',
    open: CIRCLE,
    general: `${CIRCLE}M12 12h.010`,
    waiting: 'M5 12h.500M12 12h.500M19 12h.500',
    warning: 'M12 3 2 21h20zM12 10v4M12 17.500v.010',
    flag: 'M5 22V3h14l-3 5.500 3 5.500H5',
    chevron: 'm9 6 6 6-6 6',
  };
  let { name }: { name: keyof typeof PATHS } = $props();
</script>

<svg class={name} viewBox="0 0 24 24" aria-hidden="true"><path d={PATHS[name]} /></svg>

<style>
  svg {
    flex: none;
    width: 1rem;
    height: 1lh;
    fill: none;
    stroke: currentcolor;
    stroke-width: 1.9;
    stroke-linecap: round;
    stroke-linejoin: round;
  }
  .claimed,
  .confirmed {
    color: var(--accent);
  }
  .open {
    color: var(--ink-soft);
    stroke-dasharray: 3.5 4.35;
  }
  .general {
    color: var(--warn);
  }
  .warning {
    color: var(--bad);
  }
  :global(details[open] > summary) > .chevron {
    rotate: 90deg;
  }
</style>
