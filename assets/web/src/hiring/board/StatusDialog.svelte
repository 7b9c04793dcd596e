<!-- Asks for the reason of a status, and says which interviews it cancels. A rejection leads to
     its email, and a hire can end applications. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { saying, sayingFailed } from '../../api/client.ts';
  import { applications } from '../../shared/api/applications.ts';
  import { StaleStatus } from '../../shared/api/expectation.ts';
  import type { PipelineRow } from '../../shared/api/pipeline.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import FormTrouble from '../../parts/FormTrouble.svelte';
  import Modal from '../../parts/Modal.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { someNames } from '../../shared/staffing/someNames.ts';
  import { boardText, statusText, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { cancelledBy, type ChosenStatus, namesOf } from './rules.ts';
  import type { Workflow } from './workflow.svelte.ts';

  interface Props {
    position: string;
    workflow: Workflow;
    rows: PipelineRow[];
    status: ChosenStatus;
    onclose: () => void;
  }
  let { position, workflow, rows, status, onclose }: Props = $props();
  const s = boardText.status;
  const form = new Form();
  const id = untrack(() => position);
  const isHire = untrack(() => status === 'hired');
  let open = $state(!isHire);
  let isPublished = $state(false);
  let unpublishes = $state(true);
  let isSaved = false;
  let reason = $state('');
  let isStale = $state(false);
  let names = $derived(namesOf(rows));
  let cancelled = $derived(cancelledBy(rows).length);
  let variant: 'danger' | 'primary' = $derived(cancelled > 0 ? 'danger' : 'primary');

  // A hire with nothing to ask is saved at once.
  onMount(async () => {
    if (!isHire) return;
    try {
      isPublished = (await applications.page(id)).enabled;
      if (!isPublished && cancelled === 0) return await save().then(onclose);
    } catch (error) {
      form.problem = { text: saying(error) };
    }
    open = true;
  });

  async function save(): Promise<void> {
    try {
      await workflow.setStatus(rows, status, reason);
      isSaved = true;
    } catch (error) {
      isStale = error instanceof StaleStatus;
      throw error;
    }
  }
  // Undoing the hire also publishes the page again.
  async function unpublish(): Promise<void> {
    const [done, undoHire, { ondone }] = [
      s.done[status]({ count: names.length, names }),
      toast.current?.undo,
      workflow,
    ];
    const unpublished = await applications.unpublish(id).catch((error: unknown) => {
      throw new Error(
        `${done} ${sayingFailed(error, (why) => `${statusText.stillPublished} ${why}`)}`,
      );
    });
    await ondone([]);
    const undo = async (): Promise<void> => {
      await undoHire?.();
      await applications.publish(id, unpublished);
      await ondone([]);
    };
    toast.show(`${done} ${statusText.unpublished}`, undoHire && undo);
  }
  function submit(event: SubmitEvent): void {
    const writesEmail = status === 'rejected' && !event.submitter?.hasAttribute('data-later');
    void form.submit(event, {}, async () => {
      if (!isSaved) await save();
      if (isPublished && unpublishes) await unpublish();
      if (writesEmail) workflow.start('email', rows);
      open = false;
    });
  }
</script>

<Modal bind:open title={s.title[status]({ count: names.length, names })} {onclose}>
  <form class="stack" novalidate onsubmit={submit}>
    <!-- Enter submits with the form's first button, which must be the primary action. -->
    <input type="submit" hidden disabled={isStale} />
    <FormTrouble {form} />
    {#if names.length > 1}<p class="soft">{someNames(names)}</p>{/if}
    <TextField
      name="reason"
      label={s.reason}
      about={s.reasonAbout}
      error={form.errors['reason']}
      autocomplete="off"
      optional
      bind:value={reason}
    />
    {#if isPublished}
      <Checkbox
        label={statusText.unpublish}
        about={statusText.unpublishAbout}
        bind:checked={unpublishes}
      />
    {/if}
    {#if cancelled > 0}<Notice kind="warn" text={s.cancels({ n: cancelled })} />{/if}
    <div class="row">
      <Button onclick={() => (open = false)}>{t.cancel}</Button>
      {#if status === 'rejected'}
        <Button submit data-later busy={form.busy || isStale}>{statusText.later}</Button>
      {/if}
      <Button submit {variant} busy={form.busy || isStale}>
        {status === 'rejected' ? s.andEmail : s.confirm[status]({ count: names.length, names })}
      </Button>
    </div>
  </form>
</Modal>

<style>
  .row {
    justify-content: flex-end;
    gap: var(--s2);
    overflow-wrap: anywhere;
  }
</style>
