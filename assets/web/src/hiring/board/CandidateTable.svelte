<!-- Candidates of one position or of all. A row opens its candidate; in a narrow space it takes two lines. -->
<script lang="ts" generics="R extends Row">
  import ArrowDown from '@lucide/svelte/icons/arrow-down';
  import ArrowUp from '@lucide/svelte/icons/arrow-up';
  import ChevronsUpDown from '@lucide/svelte/icons/chevrons-up-down';
  import { boardText } from '#messages';
  import { shownAddress } from '../../lib/address.ts';
  import Checkbox from '../../ui/Checkbox.svelte';
  import { rowUrl } from './address.ts';
  import type { Column } from './columns.ts';
  import type { CandidateList, SortKey } from './list.svelte.ts';
  import { keyOf, type Row } from './rows.ts';
  import RowStatus from './RowStatus.svelte';
  import type { Selection } from './selection.svelte.ts';

  interface Props {
    rows: R[];
    columns: Column<R>[];
    selection: Selection;
    // Without it, the headings do not sort.
    order?: Pick<CandidateList, 'sort' | 'descending' | 'sortBy'>;
    loading?: boolean;
    // The candidate in the side panel, if the page has one.
    opened?: string;
    onopen: (row: R) => void;
  }
  let { rows, columns, selection, order, loading = false, opened, onopen }: Props = $props();
  const { list: s, bulk } = boardText;

  let selectedHere = $derived(rows.filter((row) => selection.has(row)).length);
  let texts = $derived(columns.filter(({ kind }) => kind !== 'time').length || 1);

  // With a modifier key, the link opens the candidate's own page.
  function open(event: MouseEvent, row: R): void {
    if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey) return;
    if ((event.target as Element).closest('.select')) return;
    event.preventDefault();
    onopen(row);
  }
</script>

{#snippet heading(label: string, key?: SortKey)}
  {#if order && key}
    {const isSorted = $derived(order.sort === key)}
    {const Arrow = $derived(order.descending ? ArrowDown : ArrowUp)}
    {const direction = $derived(order.descending ? 'descending' : 'ascending')}
    <th scope="col" aria-sort={isSorted ? direction : undefined}>
      <button type="button" onclick={() => order.sortBy(key)}>
        {label}{#if isSorted}<Arrow />{:else}<span><ChevronsUpDown /></span>{/if}
      </button>
    </th>
  {:else}
    <th scope="col" class="plain" title={label}><bdi>{label}</bdi></th>
  {/if}
{/snippet}

<div class="frame">
  <table aria-label={s.title} aria-busy={loading} style:--texts={texts}>
    <thead>
      <tr>
        <td class="select">
          <Checkbox
            label={bulk.selectPage}
            hideLabel
            indeterminate={selectedHere > 0 && selectedHere < rows.length}
            disabled={selection.isFull && selectedHere === 0}
            bind:checked={
              () => selectedHere === rows.length, (wanted) => selection.set(rows, wanted)
            }
          />
        </td>
        {@render heading(s.columns.name, 'name')}
        {@render heading(s.columns.stage, 'stage')}
        {#each columns as column, n (n)}{@render heading(column.label, column.sort)}{/each}
      </tr>
    </thead>
    {#each rows as row (keyOf(row))}
      {const { person_id: id, display_name: name } = $derived(row)}
      <tbody>
        <!-- The keyboard uses the link on the name, whose click arrives here. -->
        <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
        <tr data-candidate={id} data-stage={row.stage} onclick={(event) => open(event, row)}>
          <td class="select">
            <Checkbox
              label={bulk.select({ name })}
              hideLabel
              disabled={selection.isFull && !selection.has(row)}
              bind:checked={() => selection.has(row), (wanted) => selection.set([row], wanted)}
            />
          </td>
          <th scope="row" title={`${name}\n${shownAddress(row.email)}`}>
            <a
              id={opened === undefined ? undefined : `row-${id}`}
              href={rowUrl(row)}
              aria-current={id === opened}
            >
              <bdi>{name}</bdi>
            </a>
          </th>
          <td class="stage"><RowStatus {row} compact /></td>
          {#each columns as column, n (n)}
            {const text = $derived(column.text(row))}
            <td class={['detail', column.kind, { filled: text }]} title={text}>
              <span>{text}</span>
            </td>
          {/each}
        </tr>
        {#if row.snippet.length > 0}
          <!-- svelte-ignore a11y_click_events_have_key_events, a11y_no_noninteractive_element_interactions -->
          <tr class="snippet" onclick={(event) => open(event, row)}>
            <td colspan={columns.length + 3}>
              {#each row.snippet as part, n (n)}
                {#if part.matches}<mark>{part.text}</mark>{:else}{part.text}{/if}
              {/each}
            </td>
          </tr>
        {/if}
      </tbody>
    {/each}
  </table>
</div>

<style>
  .frame {
    container-type: inline-size;
  }
  table {
    /* The columns of text share what the name, the status and the times leave. */
    --share: clamp(2.5rem, (80cqi - 21rem) / var(--texts) - 1rem, 22cqi);
    font-variant-numeric: normal;
  }
  thead span {
    display: none;
  }
  th,
  td {
    padding: 0 var(--s2);
    border: 0;
    color: var(--ink-soft);
    white-space: nowrap;
  }
  thead button {
    --icon: 0.8125rem;
    display: flex;
    align-items: center;
    gap: var(--s1);
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    cursor: pointer;
  }
  thead button:hover,
  [aria-sort] {
    color: var(--ink);
  }
  .plain bdi {
    display: -webkit-box;
    width: max-content;
    max-width: var(--share);
    margin-block: var(--s1);
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
    line-height: 1.25;
    white-space: normal;
  }
  thead,
  tbody {
    border-block-end: 1px solid var(--line);
  }
  tbody {
    cursor: pointer;
  }
  [data-candidate] {
    height: 2.6875rem;
  }
  tbody:hover,
  tbody:has(:global(:checked)) {
    background: var(--side);
  }
  tbody:has([aria-current='true']) {
    background: var(--chosen);
  }
  .snippet td {
    padding-inline-start: 2.5rem;
    font-size: var(--small);
    overflow-wrap: anywhere;
    translate: 0 -0.4375rem;
    white-space: normal;
  }
  mark {
    border-radius: 0.1875rem;
    background: var(--mark);
    color: var(--ink);
  }
  .select {
    width: 2rem;
    padding: 0;
  }
  .select :global(label) {
    justify-content: center;
    min-width: 2rem;
  }
  /* A name is never cut: a long one takes a second line. */
  tbody th {
    width: 28%;
    font-size: inherit;
  }
  .detail span {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
  }
  a {
    display: block;
    min-width: 7rem;
    padding-block: 0.1875rem;
    color: var(--ink);
    line-height: 1.125rem;
    overflow-wrap: anywhere;
    text-decoration: none;
    white-space: normal;
  }
  .detail:not(.time) span {
    max-width: var(--share);
  }
  .time span {
    white-space: normal;
  }
  @container (max-width: 38rem) {
    table,
    thead,
    tbody {
      display: block;
    }
    tr {
      display: flex;
      flex-wrap: wrap;
      align-items: center;
    }
    th,
    td {
      padding-inline: 0 var(--s2);
    }
    /* The headings are no longer above their columns, so they show that they sort. */
    thead span {
      display: flex;
    }
    thead th {
      padding-inline-end: var(--s2);
      font-weight: 400;
    }
    [data-candidate] {
      position: relative;
      height: auto;
      min-height: 2.75rem;
      padding-block: var(--s1);
      padding-inline-start: 2.25rem;
    }
    /* Breaks the line after the status. */
    [data-candidate]::after {
      width: 100%;
      content: '';
    }
    .select {
      width: 2.25rem;
    }
    tbody .select {
      position: absolute;
      inset-inline-start: 0;
    }
    tbody th {
      flex: 1 0 8rem;
    }
    .detail {
      order: 1;
      font-size: var(--small);
    }
    .plain bdi,
    .detail:not(.time) span {
      max-width: 50cqi;
    }
    .answer.filled ~ .answer span::before {
      margin-inline-end: var(--s2);
      content: '·';
    }
    .time {
      margin-inline-start: auto;
    }
    .snippet td {
      padding-inline-start: 2.25rem;
      translate: 0 -0.25rem;
    }
    th + .plain,
    .detail:not(.filled),
    .time.filled + .time {
      display: none;
    }
  }
</style>
