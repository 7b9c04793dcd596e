<!-- One candidate in the pipeline table, with the action that their stage calls for. -->
<script lang="ts">
  import { hiring, type Position } from '../api/hiring.ts';
  import { type PipelineRow, SELECTION_MAX, type Stage } from '../api/pipeline.ts';
  import { date, dateTime } from '../formats.ts';
  import Menu from '../parts/Menu.svelte';
  import { isOverdue, mayBeHeld } from '../schedule/held.ts';
  import { heldText } from '../strings/held.ts';
  import { pipelineText as p } from '../strings/pipeline.ts';
  import { positions as s } from '../strings/positions.ts';
  import {
    cancelledBy,
    currentInterview,
    isDecided, isUpcoming,
    needsScheduling,
    type PipelineActions,
  } from './actions.ts';
  import type { PipelineTable } from './pipeline.svelte.ts';

  interface Props {
    position: Position;
    row: PipelineRow;
    table: PipelineTable;
    actions: PipelineActions;
  }
  let { position, row, table, actions }: Props = $props();
  const FORMATS = ['html', 'json', 'csv'] as const;
  const TONES: Partial<Record<Stage, string>> = {
    in_progress: 'good',
    passed: 'good',
    offer: 'good',
    awaiting_scorecards: 'warn',
    awaiting_decision: 'warn',
    rejected: 'bad',
    no_show: 'bad',
  };

  let name = $derived(row.display_name);
  let open = $derived(position.state === 'open');
  let selected = $derived(table.isSelected(row));
  let current = $derived(currentInterview(row));
  let overdue = $derived(current && isOverdue(current.state, current.starts_at, Date.now()));
  let held = $derived(row.interviews.filter((one) => one.state !== 'cancelled'));
  let contested = $derived(held.reduce((sum, one) => sum + one.contested, 0));
  let waits = $derived(open && needsScheduling(row));
  // Without the right to decide, a rejection can be neither made nor changed.
  let isFinal = $derived(!position.may_decide && row.status?.status === 'rejected');
  let round = $derived(row.round === null ? p.beforeInterview : titleOf(row.round));

  function titleOf(id: string | null): string {
    return position.rounds.find((one) => one.id === id)?.title ?? p.removedRound;
  }
</script>

<tr data-candidate={row.person_id} data-stage={row.stage} class:selected>
  <td class="select">
    <label class="choice">
      <input
        type="checkbox"
        aria-label={p.bulk.select(name)}
        checked={selected}
        disabled={!selected && table.selected.length >= SELECTION_MAX}
        onchange={() => table.setSelected([row], !selected)}
      />
    </label>
  </td>
  <th scope="row">
    <a href="/candidates/{row.person_id}?position={position.id}"><bdi>{name}</bdi></a>
    <span class="email">{row.email}</span>
  </th>
  <td class="stage">
    {#if overdue && row.stage === 'scheduled'}
      <span class="badge warn">{heldText.overdue}</span>
    {:else}
      <span class="badge {TONES[row.stage] ?? ''}">{p.stages[row.stage]}</span>
    {/if}
    {#if row.stage === 'awaiting_scorecards' && current}
      <span class="soft cards">{s.people.cards(current.cards.submitted, current.cards.due)}</span>
    {/if}
    {#if contested > 0}<span class="badge warn">{s.people.contested(contested)}</span>{/if}
    {#if row.status?.reason}
      <span class="soft reason" title={row.status.reason}>{row.status.reason}</span>
    {/if}
  </td>
  <td class="round">{round}</td>
  <td class="time">{current?.starts_at ? dateTime(current.starts_at) : ''}</td>
  <td class="added soft">{date(row.added_at)}</td>
  <td class="actions">
    <div>
      {#if waits}
        <button
          class="button"
          type="button"
          aria-label={s.people.scheduleNamed(name)}
          onclick={() => actions.schedule([row])}>{s.people.schedule}</button
        >
      {:else if row.status && !isFinal}
        <button
          class="button"
          type="button"
          aria-label={p.status.reinstateNamed(name)}
          onclick={() => actions.reinstate([row])}>{p.status.reinstate}</button
        >
      {:else if current?.state === 'finished'}
        <a
          class="button"
          href="/debriefs/{current.interview_id}"
          aria-label={s.people.debriefOf(name, round)}>{s.people.debrief}</a
        >
      {:else if current && overdue}
        <button
          class="button"
          type="button"
          aria-label={heldText.markNamed(name)}
          onclick={() => actions.markHeld(current)}>{heldText.mark}</button
        >
      {:else if current}
        <a
          class="button"
          href="/rooms/{current.interview_id}"
          aria-label={s.people.roomOf(name, round)}>{s.people.room}</a
        >
      {/if}
      <Menu>
        {#snippet label()}<span class="more">{s.people.more}</span><span class="hidden-text"
            >{s.people.moreOf(name)}</span
          >{/snippet}
        {#snippet children(close)}
          {#snippet item(text: string, act: () => void)}
            <button
              class="item"
              type="button"
              onclick={() => {
                close();
                act();
              }}>{text}</button
            >
          {/snippet}
          {#each held as one (one.interview_id)}
            {#if isUpcoming(one)}
              {@const text = s.people.change(titleOf(one.round))}
              {@render item(text, () => actions.reschedule(row, one))}
              {#if one === current && overdue}
                <a class="item" href="/rooms/{one.interview_id}">{s.people.room}</a>
              {:else if mayBeHeld(one.state, one.starts_at, Date.now())}
                {@const mark = heldText.markNamed(titleOf(one.round))}
                {@render item(mark, () => actions.markHeld(one))}
              {/if}
            {:else if one.state === 'finished' && (one !== current || row.status)}
              <a class="item" href="/debriefs/{one.interview_id}"
                >{s.people.debrief}: {titleOf(one.round)}</a
              >
            {/if}
          {/each}
          {#if isDecided(row)}{@render item(p.email, () => actions.email([row]))}{/if}
          {#if open && !waits && !isFinal}
            {@render item(s.people.scheduleMore, () => actions.schedule([row]))}
          {/if}
          {#if row.status && waits}
            {@render item(p.status.reinstate, () => actions.reinstate([row]))}
          {/if}
          {#each ['rejected', 'withdrawn', 'no_show'] as const as status (status)}
            {@const applies = status !== 'no_show' || cancelledBy(status, [row]).length > 0}
            {@const isAllowed = status === 'rejected' ? position.may_decide : !isFinal}
            {#if applies && isAllowed && row.stage !== status}
              {@render item(p.status.menu[status], () => actions.setStatus([row], status))}
            {/if}
          {/each}
          {#each held.length > 0 ? FORMATS : [] as format (format)}
            <a
              class="item"
              href={hiring.recordUrl(position.id, row.person_id, format)}
              target={format === 'html' ? '_blank' : undefined}
              download={format === 'html' ? undefined : ''}
              onclick={close}>{s.people.record[format]}</a
            >
          {/each}
          {#if held.length === 0 && position.may_decide}
            {@render item(s.people.remove, () => actions.remove(row))}
          {/if}
        {/snippet}
      </Menu>
    </div>
  </td>
</tr>

<style>
  tr {
    font-size: var(--small);
  }
  tr.selected {
    background: var(--sunken);
  }
  th,
  td {
    padding: 0.125rem var(--s2);
    line-height: 1.3;
  }
  th,
  .round {
    overflow-wrap: anywhere;
  }
  th a {
    display: inline-block;
    padding-block: 0.1875rem;
    font-size: 0.9375rem;
  }
  .email {
    display: block;
    margin-block-start: -0.1875rem;
    font-weight: 400;
  }
  .select {
    padding: 0;
  }
  .choice {
    justify-content: center;
    min-width: 2.25rem;
    min-height: 2.25rem;
  }
  .reason {
    display: inline-block;
    max-width: 8rem;
    overflow: hidden;
    text-overflow: ellipsis;
    vertical-align: middle;
    white-space: nowrap;
  }
  .cards,
  .time,
  .added {
    white-space: nowrap;
  }
  .actions {
    padding-inline-end: 0;
  }
  .actions > div {
    display: flex;
    justify-content: flex-end;
    gap: 0.375rem;
  }
  .actions :global(.button) {
    min-height: 2rem;
    padding: 0 0.625rem;
    white-space: nowrap;
  }
  @media (max-width: 70rem) {
    tr {
      display: grid;
      grid-template-columns: 2.25rem auto minmax(0, 1fr) auto;
      align-items: center;
      padding-block: var(--s2);
      border-block-end: 1px solid var(--line);
    }
    th,
    td {
      padding-inline: 0 var(--s2);
      border: 0;
    }
    .select {
      grid-area: 1 / 1 / 4;
      align-self: start;
    }
    th {
      grid-area: 1 / 2 / 2 / 4;
    }
    .actions {
      grid-area: 1 / 4;
    }
    .stage {
      grid-area: 2 / 2 / 3 / 5;
    }
    .round {
      grid-area: 3 / 2;
    }
    .time {
      grid-area: 3 / 3 / 4 / 5;
      white-space: normal;
    }
    .added {
      display: none;
    }
    .choice,
    .actions :global(.button) {
      min-height: var(--target);
    }
  }
  @media (max-width: 40rem) {
    .email {
      display: none;
    }
    /* Only the arrow is shown; screen readers still get the word. */
    .more {
      position: absolute;
      width: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
