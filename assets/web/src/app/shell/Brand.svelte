<!-- The logo and the organisation's name, as a link to the home page. -->
<script lang="ts">
  import { session } from '../../session.svelte.ts';
  import { t } from '#messages';

  let name = $derived(session.me?.organisation ?? t.product);
</script>

<a href="/" title={name}>
  <svg viewBox="0 0 32 32" width="24" height="24" aria-hidden="true">
    <rect width="32" height="32" rx="9" />
    <path d="M8 22V10.5A2.5 2.5 0 0 1 10.5 8h8A2.5 2.5 0 0 1 21 10.5V22M6 23.5h20" />
    <circle cx="17" cy="15.5" r="1.7" />
  </svg>
  <span>{name}</span>
</a>

<style>
  a {
    display: flex;
    align-items: center;
    gap: var(--s2);
    min-width: 0;
    min-height: var(--target);
    color: var(--ink);
    font-weight: 600;
    text-decoration: none;
  }
  span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  svg {
    flex: none;
  }
  rect {
    fill: var(--accent);
  }
  path {
    fill: none;
    stroke: var(--on-accent);
    stroke-width: 2.2;
    stroke-linecap: round;
  }
  circle {
    fill: var(--on-accent);
  }
</style>
