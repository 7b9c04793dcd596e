<!-- Tick boxes for each unused column with few values. An unticked value's rows are left out. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { imports as s } from '#messages';
  import Checkbox from '../../ui/Checkbox.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import type { PeopleList } from './api.ts';
  import type { ListImport } from './list.svelte.ts';
  import { columnLabel } from './wording.ts';

  let { list, preview }: { list: ListImport; preview: PeopleList } = $props();
  // An invitation cannot be taken back.
  let open = $state(untrack(() => list.destination.invites));
  let skipped = $derived(list.options.skip_values ?? []);

  function isSkipped(column: number, value: string): boolean {
    return skipped.some((one) => one.column === column && one.value === value);
  }
  function tick(column: number, value: string, isTicked: boolean): void {
    const others = skipped.filter((one) => one.column !== column || one.value !== value);
    const skip_values = isTicked ? others : [...others, { column, value }];
    void list.reread({ ...list.options, skip_values });
  }
</script>

{#if preview.columns.some(({ values }) => values)}
  <Disclosure title={s.whichRows} bind:open>
    <div class="stack tight">
      {#each preview.columns as { heading, values }, n (n)}
        {#if values}
          <fieldset>
            <legend>{columnLabel(heading)}</legend>
            <div class="row">
              {#each values as { value, rows } (value)}
                <Checkbox
                  label={s.valueRows({ value: value || s.noValue, rows })}
                  checked={!isSkipped(n + 1, value)}
                  onchange={(isTicked) => tick(n + 1, value, isTicked)}
                />
              {/each}
            </div>
          </fieldset>
        {/if}
      {/each}
    </div>
  </Disclosure>
{/if}

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    overflow-wrap: anywhere;
  }
  legend {
    padding: 0;
    font-weight: 560;
  }
</style>
