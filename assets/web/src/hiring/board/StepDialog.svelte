<!-- The dialog of one step on candidates. -->
<script lang="ts">
  import { hiring, type Position } from '../../api/hiring.ts';
  import type { PipelineRow } from '../../shared/api/pipeline.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { boardText, positions } from '#messages';
  import Confirm from '../../ui/Confirm.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { idsOf, namesOf } from './rules.ts';
  import StatusDialog from './StatusDialog.svelte';
  import type { Dialog, Workflow } from './workflow.svelte.ts';

  interface Props {
    position: Position;
    workflow: Workflow;
    dialog: Dialog;
    onremoved: () => void;
  }
  let { position, workflow, dialog, onremoved }: Props = $props();
  const s = boardText.status;
  const onclose = (): void => workflow.close(dialog);
  const ondone = (): Promise<void> => workflow.ondone('rows' in dialog ? dialog.rows : []);

  async function remove(row: PipelineRow): Promise<void> {
    await hiring.removeCandidate(position.id, row.person_id);
    onremoved();
    await workflow.ondone([row]);
    toast.show(positions.people.removed({ name: row.display_name }));
  }
</script>

<div>
  {#if dialog.kind === 'book' || dialog.kind === 'schedule' || dialog.kind === 'log'}
    {const kind = $derived(dialog.kind)}
    {const rows = $derived(dialog.rows)}
    <Lazy quiet load={() => import('../schedule/ScheduleDialog.svelte')}>
      {#snippet children(ScheduleDialog)}
        <ScheduleDialog positionId={position.id} candidates={rows} {kind} {ondone} {onclose} />
      {/snippet}
    </Lazy>
  {:else if dialog.kind === 'appointment'}
    <Lazy quiet load={() => import('../schedule/AppointmentDialog.svelte')}>
      {#snippet children(AppointmentDialog)}
        <AppointmentDialog interviewId={dialog.interview} name={dialog.name} {ondone} {onclose} />
      {/snippet}
    </Lazy>
  {:else if dialog.kind === 'move' || dialog.kind === 'skip'}
    {const change = $derived(dialog.kind)}
    <Lazy quiet load={() => import('./MoveDialog.svelte')}>
      {#snippet children(MoveDialog)}
        <MoveDialog {position} {workflow} rows={dialog.rows} {change} {onclose} />
      {/snippet}
    </Lazy>
  {:else if dialog.kind === 'copy'}
    {const rows = $derived(dialog.rows.map((row) => ({ ...row, position_id: position.id })))}
    <Lazy quiet load={() => import('./AddToPositionDialog.svelte')}>
      {#snippet children(AddToPositionDialog)}<AddToPositionDialog
          {rows}
          {ondone}
          {onclose}
        />{/snippet}
    </Lazy>
  {:else if dialog.kind === 'status'}
    <StatusDialog
      position={position.id}
      {workflow}
      rows={dialog.rows}
      status={dialog.status}
      {onclose}
    />
  {:else if dialog.kind === 'email' || dialog.kind === 'write'}
    {const blank = $derived(dialog.kind === 'write')}
    <Lazy quiet load={() => import('../../shared/mail/EmailDialog.svelte')}>
      {#snippet children(EmailDialog)}
        <EmailDialog
          position={position.id}
          people={idsOf(dialog.rows)}
          {blank}
          ondone={() => workflow.ondone([])}
          {onclose}
        />
      {/snippet}
    </Lazy>
  {:else if dialog.kind === 'reinstate'}
    {const { rows } = $derived(dialog)}
    {const action = $derived(s.reinstate({ count: rows.length, names: namesOf(rows) }))}
    <Confirm
      title={action}
      text={s.reinstateAbout}
      {action}
      run={() => workflow.setStatus(rows, null)}
      {onclose}
    />
  {:else if dialog.kind === 'remove'}
    {const { row } = $derived(dialog)}
    <Confirm
      title={positions.people.removeTitle({ name: row.display_name, position: position.title })}
      text={positions.people.removeAbout({ name: row.display_name })}
      action={positions.people.removeNamed({ name: row.display_name })}
      danger
      run={() => remove(row)}
      {onclose}
    />
  {:else if dialog.kind === 'failed'}
    <Modal open title={s.failed} {onclose}><Notice kind="bad" text={dialog.problem} /></Modal>
  {/if}
</div>

<style>
  /* A form that could not be loaded says so where it would have opened. */
  div > :global([role='alert']) {
    position: fixed;
    inset: 30% var(--s4) auto;
    z-index: 30;
    max-width: 34rem;
    margin-inline: auto;
    box-shadow: var(--shadow-high);
  }
</style>
