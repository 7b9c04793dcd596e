<!-- The dialog of one step on candidates. -->
<script lang="ts">
  import { hiring, type Position } from '../../api/hiring.ts';
  import type { PipelineRow } from '../../shared/api/pipeline.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import MarkHeld from '../../shared/schedule/MarkHeld.svelte';
  import { boardText, positions } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { idsOf } from './rules.ts';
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

  function openAppointment(interview: string, name: string): void {
    workflow.open({ kind: 'appointment', interview, name });
    onclose();
  }
  async function remove(row: PipelineRow): Promise<void> {
    await hiring.removeCandidate(position.id, row.person_id);
    onremoved();
    await workflow.ondone([row]);
    toast.show(positions.people.removed({ name: row.display_name }));
  }
</script>

<div>
  {#if dialog.kind === 'book'}
    {@const candidates = dialog.rows.map((row) => ({
      id: row.person_id,
      name: row.display_name,
      round: row.round,
    }))}
    <Lazy quiet load={() => import('../booking/SendBookingLinks.svelte')}>
      {#snippet children(SendBookingLinks)}
        <SendBookingLinks positionId={position.id} {candidates} {ondone} {onclose} />
      {/snippet}
    </Lazy>
  {:else if dialog.kind === 'schedule' || dialog.kind === 'log'}
    <Lazy quiet load={() => import('../positions/forms/ScheduleDialog.svelte')}>
      {#snippet children(ScheduleDialog)}
        <ScheduleDialog
          {position}
          candidates={dialog.rows}
          past={dialog.kind === 'log'}
          {ondone}
          {onclose}
        />
      {/snippet}
    </Lazy>
  {:else if dialog.kind === 'appointment'}
    <Lazy quiet load={() => import('../positions/forms/AppointmentDialog.svelte')}>
      {#snippet children(AppointmentDialog)}
        <AppointmentDialog interviewId={dialog.interview} name={dialog.name} {ondone} {onclose} />
      {/snippet}
    </Lazy>
  {:else if dialog.kind === 'move' || dialog.kind === 'skip'}
    {@const change = dialog.kind}
    <Lazy quiet load={() => import('./MoveDialog.svelte')}>
      {#snippet children(MoveDialog)}
        <MoveDialog {position} {workflow} rows={dialog.rows} {change} {onclose} />
      {/snippet}
    </Lazy>
  {:else if dialog.kind === 'copy'}
    {@const rows = dialog.rows.map((row) => ({ ...row, position_id: position.id }))}
    <Lazy quiet load={() => import('./AddToPositionDialog.svelte')}>
      {#snippet children(AddToPositionDialog)}<AddToPositionDialog
          {rows}
          {ondone}
          {onclose}
        />{/snippet}
    </Lazy>
  {:else if dialog.kind === 'held'}
    <MarkHeld interview={dialog.interview} onheld={ondone} {onclose} />
  {:else if dialog.kind === 'status'}
    <StatusDialog
      position={position.id}
      {workflow}
      rows={dialog.rows}
      status={dialog.status}
      {onclose}
    />
  {:else if dialog.kind === 'email' || dialog.kind === 'write'}
    {@const blank = dialog.kind === 'write'}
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
  {:else if dialog.kind === 'remove'}
    {@const { row } = dialog}
    <Confirm
      title={positions.people.removeTitle({ name: row.display_name, position: position.title })}
      text={positions.people.removeAbout({ name: row.display_name })}
      action={positions.people.removeNamed({ name: row.display_name })}
      danger
      run={() => remove(row)}
      {onclose}
    />
  {:else if dialog.kind === 'uncancelled'}
    <Modal open title={s.notCancelledTitle} {onclose}>
      {#each dialog.waiting as { person_id, interview_id, waits_for } (interview_id)}
        {@const name = dialog.rows.find((row) => row.person_id === person_id)?.display_name ?? ''}
        <Notice kind="warn" text={s.notCancelled({ name, raters: waits_for })}>
          <Button onclick={() => openAppointment(interview_id, name)}>{s.openAppointment}</Button>
        </Notice>
      {/each}
    </Modal>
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
