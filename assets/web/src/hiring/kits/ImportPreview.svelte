<!-- The questions that were read from a kit file, and the choice of what each column is. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { imports, kitImportText as s } from '#messages';
  import type { KitReading } from '../../api/hiring.ts';
  import { shortened } from '../../shared/imports/shortened.ts';
  import Disclosure from '../../ui/Disclosure.svelte';
  import Select from '../../ui/Select.svelte';
  import type { KitColumnField } from './api.ts';

  interface Props {
    reading: KitReading;
    onchange: (columns: KitColumnField[]) => Promise<void>;
  }
  let { reading, onchange }: Props = $props();
  const options = Object.entries(s.fields).map(([value, label]) => ({
    value: value as KitColumnField,
    label,
  }));

  // Includes a change that is still being read.
  let fields = $derived(reading.columns.map(({ field }) => field));
  let columns = $derived(
    reading.columns
      .map((column, n) => ({ ...column, n }))
      .filter(({ field, examples }) => field !== 'other' && examples.length > 0),
  );
  let open = $state(untrack(() => columns.some((one) => one.guessed || one.field === 'ignore')));
  let questions = $derived(reading.kit?.questions ?? []);

  async function choose(column: number, chosen: KitColumnField): Promise<void> {
    // A field has one column, so the previous one gives way.
    fields = fields.map((field, n) =>
      n === column ? chosen : field === chosen ? 'ignore' : field,
    );
    await onchange(fields);
    fields = reading.columns.map(({ field }) => field);
  }
</script>

{#if columns.length > 1}
  <Disclosure title={imports.columns} bind:open>
    <div class="columns">
      {#each columns as { heading, examples, n } (n)}
        <Select
          name="column_{n}"
          label={heading || imports.column({ n: n + 1 })}
          about={examples.map((text) => shortened(text, 'example')).join(' · ')}
          {options}
          bind:value={() => fields[n] ?? 'ignore', (field) => void choose(n, field)}
        />
      {/each}
    </div>
  </Disclosure>
{/if}
{#if questions.length > 0}
  <Disclosure title={s.questions({ n: questions.length })}>
    <ol>
      {#each questions as { text, competency }, n (n)}
        <li>
          <p dir="auto">{text}</p>
          <p class="small soft" dir="auto">
            {reading.kit?.competencies.find(({ id }) => id === competency)?.name}
          </p>
        </li>
      {/each}
    </ol>
  </Disclosure>
{/if}

<style>
  .columns {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 12rem), 1fr));
    gap: var(--s3) var(--s4);
    align-items: end;
    overflow-wrap: anywhere;
  }
  li {
    padding-block: var(--s1);
    overflow-wrap: anywhere;
  }
</style>
