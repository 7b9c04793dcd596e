<!-- A person's initials in a circle. Set its size with `--avatar`. -->
<script lang="ts">
  let { name }: { name: string } = $props();
  let words = $derived(name.trim().split(/\s+/, 2));
  let initials = $derived(words.map((word) => [...word][0] ?? '').join(''));
</script>

<span aria-hidden="true">{initials.toUpperCase()}</span>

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
