<!-- People by assignments. A phone, or an open review, leaves room for one assignment only. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { assignmentText, t, termText as s } from '#messages';
  import ActionMenu, { type Action } from '../../../ui/ActionMenu.svelte';
  import Badge from '../../../ui/Badge.svelte';
  import Button from '../../../ui/Button.svelte';
  import Select from '../../../ui/Select.svelte';
  import type { Invitations, TableColumn, TableRow, WorkStatus } from '../api.ts';
  import { isOpen } from '../assignment/dueDate.ts';
  import { namesakes } from '../namesakes.ts';
  import { entryId } from '../review/queue.svelte.ts';
  import OutcomeDialog from './OutcomeDialog.svelte';
  import PersonName from './PersonName.svelte';
  import { shortDay } from './shortDay.ts';
  import { phone, type Term } from './term.svelte.ts';
  import WorkState from './WorkState.svelte';

  interface Props {
    term: Term;
    invitations: Invitations | null;
    actions: (row: TableRow) => Action[];
    canDecide: boolean;
  }
  let { term, invitations, actions, canDecide }: Props = $props();
  let single = $derived(phone.current || !!term.opened);
  let columns = $derived(single && term.column ? [term.column] : term.columns);
  let total = $derived(term.columns.length);
  let hasTotals = $derived(total > 0 && !single);
  let alike = $derived(namesakes(term.rows));
  let options = $derived(
    term.columns.map(({ id, title, to_review }) => ({
      value: id,
      label: to_review > 0 ? s.option({ title, count: to_review }) : title,
    })),
  );
  let deciding = $state.raw<{ row: TableRow; column: TableColumn }>();
  let busy = $state(false);
  let frameWidth = $state(0);
  let tableWidth = $state(0);

  // Late in a term, the first columns are the least interesting.
  onMount(() => {
    const heading = document.getElementById(`column-${term.column?.id}`);
    if (!single) heading?.scrollIntoView({ block: 'nearest', inline: 'center' });
  });

  function nameOf(row: TableRow): string {
    const distinction = alike.has(row) && (row.student_number ?? row.email);
    return distinction ? `${row.display_name}, ${distinction}` : row.display_name;
  }
  function joinedLate({ joined_at }: TableRow, { due_at }: TableColumn): boolean {
    return !!joined_at && !!due_at && Date.parse(joined_at) > Date.parse(due_at);
  }
  // Work that was taken back before any review has nothing to decide on.
  function hasReceipt({ gone, complete, state }: WorkStatus): boolean {
    return !!gone && (gone !== 'taken_back' || complete || state === 'reviewed');
  }
  function credit({ credits }: TableRow): { count: number; total: number } {
    const required = credits.filter((one) => one !== 'excused' && one !== 'not_open');
    return { count: credits.filter((one) => one === 'earned').length, total: required.length };
  }
  async function more(): Promise<void> {
    busy = true;
    await term.loadMore();
    busy = false;
  }
  // Tab would visit every assignment of a row on the way to the next.
  function moveInColumn(event: KeyboardEvent): void {
    const direction = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const cell = (event.target as Element).closest<HTMLTableCellElement>('#term td');
    if (!direction || !cell || cell.querySelector('[aria-expanded=true]')) return;

    event.preventDefault();
    const cells = [
      ...document.querySelectorAll(`#term td:nth-child(${cell.cellIndex + 1}):has(button)`),
    ];
    cells[cells.indexOf(cell) + direction]?.querySelector('button')?.focus();
  }
</script>

<svelte:body onkeydown={moveInColumn} />

{#snippet work(row: TableRow, column: TableColumn)}
  {const status = $derived(term.statusOf(row, column.id))}
  {const entry = $derived(term.entryOf(row, column.id))}
  {#if !status || (row.left_at && !status.first_handed_in_at)}
    <span class="soft">–</span>
  {:else if entry.interview || (canDecide && hasReceipt(status))}
    <button
      type="button"
      id={entryId(entry)}
      aria-current={(!!term.opened && entry.person === term.person) || undefined}
      onclick={() => (entry.interview ? term.open(entry) : (deciding = { row, column }))}
    >
      <span class="hidden-text">{nameOf(row)}, {column.title}:</span>
      <WorkState {status} isOpen={isOpen(column)} joinedLate={joinedLate(row, column)} />
    </button>
  {:else}
    <WorkState {status} isOpen={isOpen(column)} joinedLate={joinedLate(row, column)} />
  {/if}
{/snippet}

{#if phone.current && total > 1}
  <Select
    hideLabel
    name="column"
    label={s.shown}
    {options}
    bind:value={() => term.column?.id ?? '', (id) => term.choose(id)}
  />
{/if}
<div
  id="term"
  bind:clientWidth={frameWidth}
  tabindex="-1"
  class={{ scroller: !single, filled: term.rows.length > 0 }}
>
  <table
    bind:clientWidth={tableWidth}
    class={{ overflows: tableWidth > frameWidth + 1 }}
    aria-label={s.table}
    style:--columns={total}
  >
    <thead>
      <tr>
        <th scope="col" class="name">{s.member}</th>
        {#each columns as { id, title, opens_at, due_at, drafts } (id)}
          <th scope="col" id="column-{id}">
            <a href="/assignments/{id}" {title}>
              <bdi>{title}</bdi>
              {#if opens_at && !isOpen({ opens_at })}
                <span>{assignmentText.opens({ day: shortDay(opens_at) })}</span>
              {:else if due_at}<span>{shortDay(due_at)}</span>{/if}
            </a>
            {#if drafts > 0 && !term.opened}<Badge tone="warn">
                {assignmentText.drafts({ count: drafts })}
              </Badge>{/if}
          </th>
        {/each}
        {#if hasTotals}<th scope="col" class="total">{s.credit}</th>{/if}
        <th scope="col" class="more"><span class="hidden-text">{s.actions}</span></th>
      </tr>
    </thead>
    <tbody>
      {#each term.rows as row (row.person_id ?? row.row_id)}
        {const name = $derived(nameOf(row))}
        {const done = $derived(credit(row))}
        <tr class={{ opened: term.opened && row.person_id === term.person }}>
          <th scope="row" class="name">
            <PersonName
              {row}
              {invitations}
              hasList={term.hasList}
              hasNamesake={alike.has(row)}
              isNarrow={!!term.opened}
            />
            {#if phone.current && total > 1 && row.person_id}<p class="small soft">
                {s.credited(done)}
              </p>{/if}
          </th>
          {#each columns as column (column.id)}<td>
              {@render work(row, column)}
            </td>{/each}
          {#if hasTotals}<td class="total">{s.share(done)}</td>{/if}
          <td class="more"><ActionMenu name={s.more({ name })} actions={actions(row)} /></td>
        </tr>
      {/each}
    </tbody>
  </table>
  {#if term.list.value?.next}<div class="next">
      <Button {busy} onclick={more}>{t.more}</Button>
    </div>{/if}
</div>
{#if deciding}<OutcomeDialog {term} {...deciding} onclose={() => (deciding = undefined)} />{/if}

<style>
  #term {
    --name: clamp(11rem, 20vw, 17rem);
    --total: 7rem;
    --more: calc(var(--target) + var(--s2));
    outline: none;
  }
  table {
    border-collapse: separate;
    border-spacing: 0;
    table-layout: fixed;
  }
  th,
  td {
    padding-block: var(--s1);
    background: var(--paper);
    overflow-wrap: anywhere;
  }
  thead th {
    font-size: 0.75rem;
  }
  tbody th {
    height: max(2.6875rem, var(--target));
    color: var(--ink);
    font-size: inherit;
  }
  tbody th :global(.badge) {
    white-space: normal;
  }
  tbody tr:is(:hover, .opened) > * {
    background: var(--sunken);
  }
  a {
    display: flex;
    flex-wrap: wrap;
    align-content: center;
    column-gap: var(--s2);
    min-height: var(--target);
    text-decoration: none;
  }
  a bdi {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  a:hover bdi {
    text-decoration: underline;
  }
  a span,
  p {
    color: var(--ink-soft);
    font-weight: 400;
  }
  button {
    position: relative;
    width: 100%;
    min-height: var(--target);
    padding: 0;
    border: 0;
    background: none;
    text-align: start;
    cursor: pointer;
  }
  button:hover :global(.badge) {
    text-decoration: underline;
  }
  .more {
    inset-inline-end: 0;
    width: var(--more);
    padding-inline: var(--s1);
  }
  .more :global(.panel) {
    width: 17rem;
  }
  .total {
    inset-inline-end: var(--more);
    width: var(--total);
  }
  .next {
    position: sticky;
    inset-inline-start: 0;
    padding: var(--s3) var(--s2);
  }

  /* It fills the window, so that the names, the headings and the scroll bar stay in view. */
  .scroller.filled {
    flex: 1 0 16rem;
    min-height: 0;
    contain: size;
    scroll-padding: 4.5rem calc(var(--total) + var(--more)) 0 var(--name);
  }
  .scroller table {
    min-width: calc(var(--name) + var(--columns) * 10rem + var(--total) + var(--more));
  }
  .scroller .name {
    inset-inline-start: 0;
  }
  .scroller thead:has(a) .name {
    width: var(--name);
  }
  .scroller :is(.name, .total, .more) {
    position: sticky;
    z-index: 1;
  }
  .overflows .name {
    border-inline-end: 1px solid var(--edge-soft);
  }
  .overflows .total {
    border-inline-start: 1px solid var(--edge-soft);
  }
  .scroller thead {
    position: sticky;
    inset-block-start: 0;
    z-index: 2;
  }
  .scroller .more:has(:global([aria-expanded='true'])) {
    z-index: 3;
  }
  @media print {
    .scroller.filled {
      flex: none;
      contain: none;
    }
  }
</style>
