<!-- Says why a view or a filter shows no candidates, and leads to one that does. -->
<script lang="ts">
  import { boardText } from '#messages';
  import Button from '../../ui/Button.svelte';

  interface Props {
    // Null while a filter applies.
    view: keyof typeof boardText.list.noneIn | null;
    searched: boolean;
    href: string;
  }
  let { view, searched, href }: Props = $props();
  const s = boardText.list;
</script>

<div class="stack">
  <p class="soft">{view ? s.noneIn[view] : s.noMatch}</p>
  {#if searched}<p class="small soft">{s.searchAbout}</p>{/if}
  <Button {href}>{view ? s.showAll : s.clearFilters}</Button>
</div>

<style>
  div {
    align-items: center;
    padding-block: var(--s7);
    text-align: center;
  }
</style>
