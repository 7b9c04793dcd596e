<!-- Asks which of several columns to use, and shows the first values of each. -->
<script lang="ts">
  import { imports as s } from '#messages';
  import type { ColumnChoice, ColumnField } from './api.ts';
  import { shortened } from './shortened.ts';
  import { columnLabel } from './wording.ts';

  interface Props {
    choice: ColumnChoice;
    fields: ColumnField[];
    // False for a list of staff.
    forCandidates: boolean;
    // Set if another question decides the rest.
    only?: 'name' | 'email' | undefined;
    onchange: (columns: ColumnField[]) => void;
  }
  let { choice, fields, forCandidates, only, onchange }: Props = $props();
  const uid = $props.id();
  const IDENTITY: ColumnField[] = ['name', 'first_name', 'middle_name', 'last_name', 'email'];

  let topic = $derived<'email' | 'name'>(choice.field === 'email' ? 'email' : 'name');

  let decided = $derived(
    IDENTITY.filter((field) => !only || (field === 'email') === (only === 'email')),
  );

  const identity = (columns: ColumnField[]): string =>
    columns.map((field) => (decided.includes(field) ? field : '')).join();

  // The answer to the other question stays, and so does a column that the user left out.
  function answer(columns: ColumnField[]): void {
    const merged = columns.map((field, n) => {
      const current = fields[n] ?? 'other';
      if (decided.includes(field)) return field;
      if (only) return decided.includes(current) ? 'other' : current;
      return current === 'ignore' ? current : field;
    });
    onchange(merged);
  }
</script>

<fieldset>
  <legend>
    {s.whichColumn[forCandidates ? 'candidates' : 'people'][topic]}
  </legend>
  <div>
    {#each choice.options as { heading, examples, columns }, n (n)}
      <label class="choice">
        <input
          type="radio"
          name={uid}
          checked={identity(columns) === identity(fields)}
          onchange={() => answer(columns)}
        />
        <span>
          {columnLabel(heading)}
          <span class="small soft">
            {examples.map((text) => shortened(text, 'example')).join(' · ')}
          </span>
        </span>
      </label>
    {/each}
  </div>
</fieldset>

<style>
  fieldset {
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
  }
  legend {
    padding: 0 0 var(--s2);
    font-weight: 600;
  }
  div {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 16rem), 1fr));
    gap: var(--s2);
  }
  label {
    padding: var(--s2) var(--s3);
    border: 1px solid var(--line);
    border-radius: var(--round);
    overflow-wrap: anywhere;
  }
  label:has(:checked) {
    border-color: var(--accent);
    background: var(--accent-soft);
  }
  span {
    display: block;
  }
</style>
