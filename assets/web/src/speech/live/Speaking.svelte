<!-- What somebody is saying now. It can still change: it is not read out, and cannot be quoted. -->
<script lang="ts">
  // `name` is null where it goes on from the words above.
  let { name, text }: { name: string | null; text: string } = $props();
</script>

<div class="now" aria-live="off" data-speaking>
  {#if name !== null}<p class="eyebrow">{name}</p>{/if}
  <p class="soft">{text}…</p>
</div>

<style>
  .now {
    padding-inline-start: var(--s4);
    border-inline-start: 3px dotted var(--accent);
    overflow-wrap: anywhere;
  }
</style>
