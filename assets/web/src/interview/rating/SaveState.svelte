<!-- Whether a scorecard and the notes beside it are saved. -->
<script lang="ts">
  import type { Notebook } from '../notebook/notebook.svelte.ts';
  import { rating as s, t } from '#messages';
  import type { Sheet } from '../../rating/card.svelte.ts';
  import type { Saving } from '../../rating/saver.ts';

  let { sheet, notebook }: { sheet: Sheet; notebook: Notebook | undefined } = $props();
  const WORST_FIRST: readonly Saving[] = ['refused', 'trying', 'saving', 'saved'];

  let notes = $derived(notebook?.questionIds.map((id) => notebook.state(id)) ?? []);
  let all = $derived([sheet.saving, ...notes.map((one) => (one === 'retrying' ? 'trying' : one))]);
  let saving = $derived(WORST_FIRST.find((one) => all.includes(one)));
  let failed = $derived(saving === 'trying' || saving === 'refused');
</script>

<!-- Only failures are announced, because every pause saves. -->
<p class="small" data-saving={saving}>
  <span class="failed" role="status">
    {#if saving && failed}
      {sheet.refusal
        ? t.labelled({ label: s.saving[saving], value: sheet.refusal })
        : s.saving[saving]}
      {#if !sheet.kept || notebook?.stored === false}{s.keepOpen}{/if}
    {/if}
  </span>
  {#if saving && !failed}<span class="soft">{s.saving[saving]}</span>{/if}
</p>

<style>
  p {
    min-height: 1.5em;
  }
  .failed {
    color: var(--warn);
    font-weight: 560;
  }
</style>
