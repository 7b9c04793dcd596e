<!-- Pasted plain text, with its paragraphs, headings and lists. -->
<script lang="ts">
  interface Block {
    kind: 'heading' | 'list' | 'paragraph';
    lines: string[];
  }
  const BULLET = /^([-*–]\s|[•·▪●])\s*/;
  const HEADING = /^#{1,4}\s+/;
  const HEADING_CHARS_MAX = 50;
  let { text }: { text: string } = $props();

  function kindOf(line: string, next: string): Block['kind'] {
    if (BULLET.test(line)) return 'list';
    const namesList = line.length <= HEADING_CHARS_MAX && !/[.!]$/.test(line) && BULLET.test(next);
    return namesList || HEADING.test(line) ? 'heading' : 'paragraph';
  }
  let blocks = $derived.by(() => {
    const lines = text.split('\n').map((line) => line.trim());
    const found: Block[] = [];
    for (const [n, line] of lines.entries()) {
      if (line === '') continue;
      const kind = kindOf(line, lines.slice(n + 1, n + 3).find(Boolean) ?? '');
      const last = found.at(-1);
      const content = line.replace(BULLET, '').replace(HEADING, '');
      if (last?.kind === kind && (kind === 'list' || lines[n - 1])) last.lines.push(content);
      else found.push({ kind, lines: [content] });
    }
    return found;
  });
</script>

<div class="stack" dir="auto">
  {#each blocks as { kind, lines }, index (index)}
    {#if kind === 'list'}
      <ul class="bullets">
        {#each lines as line, n (n)}<li>{line}</li>{/each}
      </ul>
    {:else}
      <svelte:element this={kind === 'heading' ? 'h2' : 'p'}>{lines.join('\n')}</svelte:element>
    {/if}
  {/each}
</div>

<style>
  div {
    gap: var(--s3);
    white-space: pre-line;
  }
  h2 {
    margin-block: var(--s2) calc(-1 * var(--s1));
    font-size: 1em;
  }
</style>
