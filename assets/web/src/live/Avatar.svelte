<!-- A person's initials in a circle. Set its size with `--avatar`. -->
<script lang="ts">
  import { initials } from './rules.ts';

  let { name }: { name: string } = $props();
</script>

<span aria-hidden="true">{initials(name)}</span>

<style>
  span {
    display: inline-grid;
    flex: none;
    place-items: center;
    width: var(--avatar, 1.625rem);
    height: var(--avatar, 1.625rem);
    border-radius: 50%;
    background: var(--avatar-fill, var(--chosen));
    font-size: calc(var(--avatar, 1.625rem) * 0.36);
    font-weight: 600;
  }
</style>
