<!-- Practices, each with a link to its report, or to its room if it is unfinished. -->
<script lang="ts">
  import { tick } from 'svelte';
  import ActionMenu from '../../ui/ActionMenu.svelte';
  import Table from '../../ui/Table.svelte';
  import type { PracticeSummary } from '../api/start.ts';
  import DeletePractice from '../deletion/DeletePractice.svelte';
  import { startText as s } from '#messages';
  import { recentDay } from './recentDay.ts';

  interface Props {
    label: string;
    practices: readonly PracticeSummary[];
    ondeleted: (id: string) => void;
  }
  let { label, practices, ondeleted }: Props = $props();
  let deleting = $state.raw<{ id: string; title: string } | null>(null);

  async function deleted(): Promise<void> {
    if (deleting) ondeleted(deleting.id);
    deleting = null;
    await tick();
    document.querySelector('main')?.focus({ preventScroll: true });
  }
</script>

<Table {label} columns={[...Object.values(s.columns), s.actions]} rows={practices}>
  {#snippet cells({ id, title, style, state, totals, answered, created_at, finished_at })}
    <th scope="row">
      {#if state === 'finished'}
        <a href="/reports/{id}"><bdi>{title}</bdi></a>
      {:else}
        <a href="/rooms/{id}">
          <bdi>{title}</bdi> <span class="badge good">{s.resume}</span>
        </a>
      {/if}
    </th>
    <td>{s.styles[style ?? 'coached']}</td>
    <td>
      {state === 'finished' && totals && totals.points > 0
        ? s.keyPoints({
            confirmed: totals.confirmed,
            points: totals.points,
            claimed: totals.claimed,
          })
        : s.answered({ count: answered })}
    </td>
    <td>{recentDay(finished_at ?? created_at)}</td>
    <td class="actions">
      <ActionMenu
        name={s.actionsOf({ title })}
        actions={[{ label: s.deletePractice, danger: true, run: () => (deleting = { id, title }) }]}
      />
    </td>
  {/snippet}
</Table>
{#if deleting}
  <DeletePractice
    interviewId={deleting.id}
    title={deleting.title}
    ondeleted={deleted}
    onclose={() => (deleting = null)}
  />
{/if}

<style>
  .badge {
    flex: none;
    margin-inline-start: var(--s2);
  }
  /* On phones the menu is beside the title, above the details. */
  @media (max-width: 40rem) {
    th {
      order: -2;
      max-width: calc(100% - var(--target) - var(--s3));
    }
    .actions {
      order: -1;
    }
  }
</style>
