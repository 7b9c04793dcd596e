<!-- Puts the words that are selected on the page into the evidence of one competency. -->
<script lang="ts">
  import { rating as s } from '#messages';
  import type { Sheet } from './card.svelte.ts';
  import type { Item } from './notes.ts';
  import { type Passage, passageOf } from '../interview/rating/passage.ts';
  import { selectedText } from '../interview/rating/selectedText.ts';

  let { sheet, items }: { sheet: Sheet; items: readonly Item[] } = $props();
  const uid = $props.id();
  let picked = $state.raw<Passage[]>([]);

  function selectedWords(): Passage[] {
    return selectedText('[data-line] [data-said]').flatMap((range) => {
      const first = Number(range.paragraph.closest('[data-line]')?.getAttribute('data-line'));
      const item = items.find(({ lines }) => lines[0]?.seq === first);
      return item ? [passageOf(item.lines, range)] : [];
    });
  }
  function put(): void {
    void sheet.addQuotes(sheet.aim, picked);
    document.getSelection()?.removeAllRanges();
  }
</script>

<svelte:document onselectionchange={() => (picked = selectedWords())} />

<div class="bar">
  <div class="to">
    <label class="small" for="to-{uid}">{s.quoteTo}</label>
    <select class="input" id="to-{uid}" bind:value={sheet.aim}>
      {#each sheet.competencies as { id, name } (id)}<option value={id}>{name}</option>{/each}
    </select>
  </div>
  <!-- Pressing it must not take the selection away. -->
  <button
    class="button"
    type="button"
    aria-disabled={picked.length === 0}
    onmousedown={(event) => event.preventDefault()}
    onclick={put}>{s.quoteSelected}</button
  >
</div>

<style>
  .bar {
    display: flex;
    flex-wrap: wrap;
    align-items: flex-end;
    gap: var(--s1) var(--s2);
    padding-block-start: var(--s2);
    border-block-start: 1px solid var(--line);
  }
  .to {
    flex: 1 1 9rem;
    min-width: 0;
  }
  select {
    padding-block: var(--s1);
  }
</style>
