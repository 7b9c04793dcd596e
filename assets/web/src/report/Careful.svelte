<!-- What a language model read in an answer: marked as its words, with quotes that stand there. -->
<script lang="ts">
  import type { Reading } from '../api/types.ts';
  import { t } from '#messages';

  let { reading }: { reading: Reading } = $props();
</script>

<div class="reading" data-reading>
  {#if reading.open.length > 0}
    <p><strong>{t.model.open}</strong></p>
    <ul>
      {#each reading.open as open, at (at)}<li>{open}</li>{/each}
    </ul>
  {/if}
  {#if reading.strong.length > 0}
    <p><strong>{t.model.strong}</strong></p>
    <ul>
      {#each reading.strong as one, at (at)}<li>{t.quoted({ text: one.text })} {one.why}</li>{/each}
    </ul>
  {/if}
  <p class="small soft">{t.model.read({ model: reading.model })}</p>
</div>

<style>
  .reading {
    display: flex;
    flex-direction: column;
    gap: var(--s2);
    padding: 0.75rem 1rem;
    border-inline-start: 3px solid var(--edge);
    background: var(--sunken);
  }
  ul {
    padding-inline-start: 1.25rem;
    list-style: disc;
  }
</style>
