<!-- The start of a long text, with a button that shows all of it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Button from '../../../ui/Button.svelte';
  import { briefText as s } from '#messages';

  interface Props {
    text: string;
    // The button's label.
    more: string;
    children: Snippet<[string]>;
  }
  let { text, more, children }: Props = $props();
  // About five lines on a phone, ending after a word.
  const OPENING = /^[^]{0,200}(?=\s|$)|^[^]{200}/u;
  const LINES_MAX = 4;

  let isOpen = $state(false);
  let opening = $derived(OPENING.exec(text)?.[0] ?? '');
  let lines = $derived(opening.split(/\n\s*/));
  let isLong = $derived(opening !== text || lines.length > LINES_MAX);
</script>

{@render children(isLong && !isOpen ? `${lines.slice(0, LINES_MAX).join('\n')} …` : text)}
{#if isLong}
  <div>
    <Button variant="quiet" aria-expanded={isOpen} onclick={() => (isOpen = !isOpen)}>
      {isOpen ? s.less : more}
    </Button>
  </div>
{/if}
