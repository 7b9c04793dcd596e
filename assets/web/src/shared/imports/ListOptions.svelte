<!-- The controls that correct how a list is read: its sheet, encoding, header and columns. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Field from '../../parts/Field.svelte';
  import { imports as s } from '#messages';
  import Checkbox from '../../ui/Checkbox.svelte';
  import Disclosure from '../../ui/Disclosure.svelte';
  import type { ColumnField, PeopleList } from './api.ts';
  import ColumnQuestion from './ColumnQuestion.svelte';
  import { type ListImport, PERSON_FIELDS } from './list.svelte.ts';
  import { shortened } from './shortened.ts';
  import ValueFilter from './ValueFilter.svelte';
  import { columnLabel } from './wording.ts';

  interface Props {
    list: ListImport;
    preview: PeopleList;
    profiles: boolean;
  }
  let { list, preview, profiles }: Props = $props();
  const CLASS_FIELDS = ['student_number', 'section'] as const;
  type Choice = ColumnField | (typeof CLASS_FIELDS)[number];

  let open = $state(untrack(() => list.doubts.length > 0 && !preview.name_choice));
  let choices = $derived<Choice[]>([
    ...PERSON_FIELDS,
    ...(preview.class_columns ? CLASS_FIELDS : []),
    ...(profiles ? (['phone', 'source', 'other'] as const) : []),
    'ignore',
  ]);
  let fields = $derived(list.fields);
  let encodings = $derived(
    preview.encoding ? { [preview.encoding]: preview.encoding, ...s.encodings } : {},
  );

  function shown(column: number): Choice {
    const field =
      CLASS_FIELDS.find((key) => preview.class_columns?.[key] === column + 1) ??
      fields[column] ??
      'other';
    if (choices.includes(field)) return field;
    return profiles ? 'other' : 'ignore';
  }
  function map(column: number, chosen: Choice): void {
    // A list has one email column and one full name, so the previous one gives way.
    const isSingle = chosen === 'email' || chosen === 'name';
    const others = fields.map((field) => (isSingle && field === chosen ? 'other' : field));
    const own = chosen === 'student_number' || chosen === 'section' ? 'other' : chosen;
    const columns = others.map((field, n) => (n === column ? own : field));

    const place = (key: (typeof CLASS_FIELDS)[number]): number => {
      if (chosen === key) return column + 1;
      return shown(column) === key ? 0 : (preview.class_columns?.[key] ?? 0);
    };
    const places = preview.class_columns && {
      student_number_column: place('student_number'),
      section_column: place('section'),
    };
    void list.reread({ ...list.options, columns, ...places });
  }
  function setHeader(input: HTMLInputElement): void {
    const header = Math.max(0, Math.trunc(input.valueAsNumber) || 0);
    void list.reread({ ...list.options, header, columns: null });
  }
</script>

{#if preview.sheets.length > 1}
  <Field name="sheet_name" label={s.sheet}>
    {#snippet children(wiring)}
      <select
        {...wiring}
        class="input"
        value={list.options.sheet ?? preview.sheet}
        onchange={(event) => list.reread({ sheet: event.currentTarget.value })}
      >
        {#each preview.sheets as sheet (sheet)}<option value={sheet}>{sheet}</option>{/each}
      </select>
    {/snippet}
  </Field>
{/if}
{#if preview.encoding}
  <Field name="encoding" label={s.encoding} about={s.encodingAbout}>
    {#snippet children(wiring)}
      <select
        {...wiring}
        class="input"
        value={preview.encoding}
        onchange={(event) => list.reread({ ...list.options, encoding: event.currentTarget.value })}
      >
        {#each Object.entries(encodings) as [value, name] (value)}
          <option {value}>{name}</option>
        {/each}
      </select>
    {/snippet}
  </Field>
{/if}
{#if preview.name_choice}
  <ColumnQuestion
    choice={preview.name_choice}
    only="name"
    {fields}
    forCandidates={profiles}
    onchange={(columns) => list.reread({ ...list.options, columns })}
  />
{/if}
{#if preview.column_choice}
  <ColumnQuestion
    choice={preview.column_choice}
    only={preview.name_choice ? 'email' : undefined}
    {fields}
    forCandidates={profiles}
    onchange={(columns) => list.reread({ ...list.options, columns })}
  />
{/if}
{#if preview.hidden_rows}
  <Checkbox
    label={s.includeHidden({ n: preview.hidden_rows.lines.length })}
    checked={!list.options.skip_hidden}
    onchange={(checked) => list.reread({ ...list.options, skip_hidden: !checked })}
  />
{/if}
<ValueFilter {list} {preview} />
{#if preview.columns.length > 0}
  <Disclosure title={s.columns} bind:open>
    <div class="columns">
      {#each preview.columns as { heading, example }, n (n)}
        {#if example !== null}
          <Field
            name="column_{n}"
            label={columnLabel(heading)}
            about={shortened(example, 'example')}
          >
            {#snippet children(wiring)}
              <select
                {...wiring}
                class="input"
                value={shown(n)}
                onchange={(event) => map(n, event.currentTarget.value as Choice)}
              >
                {#each choices as value (value)}<option {value}>{s.fields[value]}</option>{/each}
              </select>
            {/snippet}
          </Field>
        {/if}
      {/each}
      <Field name="header" label={s.header} about={s.headerAbout}>
        {#snippet children(wiring)}
          <input
            {...wiring}
            class="input"
            type="number"
            min="0"
            value={list.options.header ?? preview.header?.line ?? 0}
            onchange={(event) => setHeader(event.currentTarget)}
          />
        {/snippet}
      </Field>
    </div>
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
</style>
