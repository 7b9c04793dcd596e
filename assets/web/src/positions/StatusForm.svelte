<!-- Confirms a status for one or more candidates, and says which interviews it cancels. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { pipeline, type PipelineRow, type Status, type Waiting } from '../api/pipeline.ts';
  import Field from '../parts/Field.svelte';
  import { Form } from '../parts/form.svelte.ts';
  import FormTrouble from '../parts/FormTrouble.svelte';
  import Notice from '../parts/Notice.svelte';
  import { pipelineText as p } from '../strings/pipeline.ts';
  import { t } from '../strings.ts';
  import { cancelledBy } from './actions.ts';

  interface Props {
    position: string;
    rows: readonly PipelineRow[];
    initial: Status;
    mayReject: boolean;
    onsaved: (status: Status, rows: readonly PipelineRow[], waiting: Waiting[]) => Promise<void>;
    oncancel: () => void;
  }
  let { position, rows, initial, mayReject, onsaved, oncancel }: Props = $props();
  const form = new Form();
  let status = $state(untrack(() => initial));
  let reason = $state('');

  let choices = $derived(
    Object.entries(p.status.names).filter(([value]) => mayReject || value !== 'rejected'),
  );
  let names = $derived(rows.map((row) => row.display_name));
  let cancelled = $derived(cancelledBy(status, rows).length);

  async function save(): Promise<void> {
    const [chosen, ids] = [rows, rows.map((row) => row.person_id)];
    const { waiting } = await pipeline.setStatus(position, ids, status, reason);
    await onsaved(status, chosen, waiting);
  }
</script>

<form class="stack" novalidate onsubmit={(event) => form.submit(event, {}, save)}>
  <FormTrouble {form} />
  {#if names.length > 1}<p class="small soft">{names.join(', ')}</p>{/if}
  <div class="row" role="radiogroup" aria-label={p.status.legend}>
    {#each choices as [value, label] (value)}
      <label class="choice">
        <input type="radio" name="status" {value} bind:group={status} />{label}
      </label>
    {/each}
  </div>
  <Field
    name="reason"
    label={p.status.reason}
    about={p.status.reasonAbout}
    error={form.errors['reason']}
    optional
  >
    {#snippet children(wiring)}
      <input {...wiring} class="input" autocomplete="off" bind:value={reason} />
    {/snippet}
  </Field>
  {#if cancelled > 0}
    <Notice kind="warn" text={p.status.cancels(cancelled)} />
  {:else}
    <p class="small soft">{p.status.reversible}</p>
  {/if}
  <div class="row end">
    <button class="button" type="button" onclick={oncancel}>{t.cancel}</button>
    <button class="button danger" type="submit" aria-disabled={form.busy}
      >{p.status.confirm(status, names)}</button
    >
  </div>
</form>

<style>
  .end {
    justify-content: flex-end;
  }
</style>
