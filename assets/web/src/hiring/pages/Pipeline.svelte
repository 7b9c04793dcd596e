<!-- One position: its candidates, with the open one beside them, or its settings. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { ApiError } from '../../api/client.ts';
  import { pipeline, type PipelineRow } from '../../shared/api/pipeline.ts';
  import { param, replaceParams } from '../board/address.ts';
  import CandidatePanel from '../board/CandidatePanel.svelte';
  import CandidateViews from '../board/CandidateViews.svelte';
  import EmptyPipeline from '../board/EmptyPipeline.svelte';
  import { recoverFocus } from '../board/focus.ts';
  import { CandidateList } from '../board/list.svelte.ts';
  import { Panel } from '../board/panel.svelte.ts';
  import PositionHeader, { type PositionDialog } from '../board/PositionHeader.svelte';
  import { inPosition } from '../board/rows.ts';
  import { allows, isUpcoming, needsTime } from '../board/rules.ts';
  import StepDialog from '../board/StepDialog.svelte';
  import { Workflow } from '../board/workflow.svelte.ts';
  import { register } from '../../commands.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import Notice from '../../parts/Notice.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import { go, queryParam, router } from '../../router.svelte.ts';
  import { lookUp, plain } from '../../lib/names.ts';
  import { whole } from '../../formats.ts';
  import { boardText as s, positions, t } from '#messages';
  import { refreshToday } from '../../shared/today/today.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';

  const IMPORT_POLL_MS = 2000;

  let { id: routeId }: { id: string } = $props();
  const id = untrack(() => routeId);
  const list = new CandidateList(id);
  const panel = new Panel(id, list);
  const workflow = new Workflow(id, changed);
  const resource = new Resource(() =>
    pipeline.position(id).catch((error: unknown) => {
      throw error instanceof ApiError && error.status === 404
        ? new Error(positions.missing)
        : error;
    }),
  );

  let dialog = $state<PositionDialog>(null);
  let empty = $state<{ reload: () => void }>();
  let position = $derived(resource.value);
  let problem = $derived(resource.problem || list.problem);
  let showsSettings = $derived(queryParam('view') === 'settings');
  let profile = $derived(position && !showsSettings ? panel.profile : null);

  // The tabs, Back and Forward change the address without leaving the page.
  $effect(() => {
    void router.visit;
    untrack(() => {
      if (param('view') === 'close') dialog = 'close';
      list.readAddress();
      panel.readAddress();
      void list.load();
    });
  });
  // A finished position opens on all its candidates, because none is active.
  $effect(() => {
    const isFinished = position?.state === 'closed' && list.page?.active === 0;
    if (!isFinished || showsSettings || list.group !== 'active' || list.stage || list.round) return;

    untrack(() => {
      replaceParams({ view: 'all' });
      list.readAddress();
      void list.load();
    });
  });
  $effect(() => {
    if (showsSettings) return;
    return register([
      { id: 'next-candidate', label: s.panel.next, keys: ['j'], run: () => panel.move(1) },
      { id: 'previous-candidate', label: s.panel.previous, keys: ['k'], run: () => panel.move(-1) },
      { id: 'select-candidate', label: s.panel.select, keys: ['x'], run: toggleOpened },
    ]);
  });

  function editPage(): void {
    dialog = 'edit-page';
    go(`/positions/${id}`);
  }
  // A link from another page opens the dialog, once.
  $effect(() => {
    const row = profile?.row;
    const wanted = param('schedule');
    if (!row || !position || !wanted) return;

    replaceParams({ schedule: '' });
    const moved = row.interviews.find((one) => one.interview_id === wanted && isUpcoming(one));
    untrack(() => {
      if (moved) workflow.open({ kind: 'appointment', interview: wanted, name: row.display_name });
      else if (needsTime(row) && allows(position, row, 'schedule'))
        workflow.start('schedule', [row]);
    });
  });

  function toggleOpened(): void {
    if (panel.row) list.selection.set([panel.row], !list.selection.has(panel.row));
  }
  async function reload(): Promise<void> {
    panel.rememberPlace();
    empty?.reload();
    await Promise.all([resource.load(), list.load(), panel.profile?.load()]);
  }
  async function changed(rows: PipelineRow[] = []): Promise<void> {
    list.selection.set(inPosition(id, rows), false);
    void refreshToday();
    await reload();
  }
  // An open form keeps the version that it started from, so that a stale save is refused.
  function mayReload(): boolean {
    return !document.hidden && !showsSettings && !document.querySelector('dialog[open]');
  }
  function resume(): void {
    if (mayReload()) void reload();
  }

  // The list is read last, so that it is complete when the position says so.
  async function followImport(): Promise<void> {
    if (!mayReload()) return;
    await resource.load();
    await list.load();
  }
  let isImporting = $derived(Boolean(position?.importing));
  $effect(() => {
    if (!isImporting) return;
    const timer = setInterval(() => void followImport(), IMPORT_POLL_MS);
    return () => clearInterval(timer);
  });

  // A step often removes the button that started it.
  let isWorking = $derived(workflow.busy || workflow.dialogs.length > 0 || dialog !== null);
  $effect(() => (isWorking ? () => void recoverFocus() : undefined));
</script>

<svelte:document onvisibilitychange={resume} />

{#snippet failure()}
  {#if problem}
    <Notice kind="bad" text={problem}>
      <Button onclick={reload}>{t.retry}</Button>
      {#if !list.page && (list.search || list.answers.length > 0)}<Button href="/positions/{id}">
          {s.list.clearFilters}
        </Button>{/if}
    </Notice>
  {:else if !position || !list.page}
    <p class="soft" role="status">{t.loading}</p>
  {/if}
{/snippet}

<div class={['board', { split: profile }]}>
  <div class="stack list">
    {#if !position}
      <PageHead title={positions.one} back={{ href: '/positions', label: positions.title }} />
      {@render failure()}
    {:else if showsSettings}
      <PageHead
        title={position.title}
        back={{ href: `/positions/${id}`, label: s.position.back }}
      />
      <Lazy load={() => import('../positions/forms/PositionSettings.svelte')}>
        {#snippet children(Settings)}
          <Settings {position} onpage={editPage} onsaved={(saved) => (resource.value = saved)} />
        {/snippet}
      </Lazy>
    {:else}
      <PositionHeader
        {position}
        {list}
        isPrimary={!profile && list.selection.rows.length === 0}
        bind:dialog
        ondone={() => changed()}
      />
      {@render failure()}
      {#if isImporting}<Notice text={positions.people.importing({ n: position.importing })} />{/if}
      {#if list.page && list.size > 0}
        <CandidateViews
          {position}
          {list}
          {workflow}
          page={list.page}
          opened={profile?.id ?? ''}
          onopen={(person) => panel.open(person)}
        />
      {:else if list.page && position.state === 'open'}
        <EmptyPipeline
          bind:this={empty}
          {id}
          needsInterviewers={position.rounds.some((round) => round.interviewers.length === 0)}
          onadd={() => (dialog = 'add')}
          onpage={(isPublic) => (dialog = isPublic ? 'edit-page' : 'page')}
        />
      {/if}
      {#if position.totals}
        <p class="soft">{positions.people.gone({ n: position.totals.candidates })}</p>
        <ul>
          {#each Object.entries(position.totals.outcomes) as [outcome, n] (outcome)}
            {const label = $derived(lookUp(positions.people.outcome, outcome) ?? plain(outcome))}
            <li>{t.labelled({ label, value: whole(n) })}</li>
          {/each}
        </ul>
      {/if}
    {/if}
  </div>
  {#if position}
    {#if profile}<CandidatePanel {position} {panel} {profile} {workflow} />{/if}
    {#each workflow.dialogs.slice(0, 1) as step (step)}
      <StepDialog {position} {workflow} dialog={step} onremoved={() => panel.close()} />
    {/each}
  {/if}
</div>

<style>
  .list {
    gap: var(--s3);
  }
  /* A hidden dialog would block the page. */
  .split .list:not(:has(:global(dialog))) {
    display: none;
  }
  @media screen and (min-width: 70rem) {
    /* The list starts at the same place with and without the panel. */
    :global(main#main):has(.board) {
      max-width: none;
      padding: var(--s5) 1.5rem var(--s8);
    }
    .list {
      max-width: var(--page);
    }
    .split {
      --panel: min(40vw, 54rem);
      padding-inline-end: var(--panel);
    }
    .split .list:not(:has(:global(dialog))) {
      display: flex;
    }
  }
</style>
