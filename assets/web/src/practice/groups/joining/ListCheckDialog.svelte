<!-- Asks a coach which rows of the class list are those of erased members. -->
<script lang="ts">
  import { groupText } from '#messages';
  import type { Schemas } from '../../../lib/api/schemas.ts';
  import { Form } from '../../../parts/form.svelte.ts';
  import Checkbox from '../../../ui/Checkbox.svelte';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { conflict } from '../api.ts';
  import { joiningApi } from './api.ts';

  type Row = Schemas['ListCheckRow'];
  interface Props {
    groupId: string;
    onchanged: () => Promise<unknown>;
    onclose: () => void;
  }
  let { groupId, onchanged, onclose }: Props = $props();
  const s = groupText.listCheck;
  const form = new Form();
  const task = new Resource(() => joiningApi.listCheck(groupId));

  let ticked = $state<Record<string, boolean>>({});
  let rows = $derived(task.value?.rows ?? []);
  let likely = $derived(rows.filter((row) => row.likely));
  let others = $derived(rows.filter((row) => !row.likely));
  let chosen = $derived(rows.map((row) => row.row_id).filter((id) => ticked[id]));

  async function reload(error: unknown): Promise<never> {
    await task.load();
    return conflict(s.changed)(error);
  }

  async function run(): Promise<void> {
    if (!task.value) return;
    const { erased_at } = task.value;
    const row_ids = chosen;
    // Another coach may have done it.
    if (erased_at) await joiningApi.finishCheck(groupId, { erased_at, row_ids }).catch(reload);
    toast.show(s.done({ count: row_ids.length }));
    const changed = onchanged();
    onclose();
    await changed;
    // The button that opened it is gone.
    document.querySelector('h1')?.focus();
  }
</script>

{#snippet choices(shown: Row[])}
  {#each shown as { row_id, name, student_number, email } (row_id)}
    <Checkbox
      label={[name, student_number, email].filter(Boolean).join(', ')}
      bind:checked={() => ticked[row_id] ?? false, (value) => (ticked[row_id] = value)}
    />
  {/each}
{/snippet}

<FormDialog
  title={s.check}
  action={s.finish({ count: chosen.length })}
  danger={chosen.length > 0}
  checks={{}}
  pinned
  {form}
  {run}
  {onclose}
>
  <p>{s.choose}</p>
  <Loaded resource={task}>
    {#if likely.length > 0}
      <fieldset>
        <legend>{s.likely}</legend>
        <p class="small soft">{s.likelyAbout}</p>
        {@render choices(likely)}
      </fieldset>
      {#if others.length > 0}
        <Disclosure title={s.others({ count: others.length })}>
          <div class="stack tight">{@render choices(others)}</div>
        </Disclosure>
      {/if}
    {:else if others.length > 0}
      <fieldset>
        <legend>{s.free}</legend>
        {@render choices(others)}
      </fieldset>
    {/if}
  </Loaded>
</FormDialog>

<style>
  fieldset {
    display: grid;
    gap: var(--s2);
    min-width: 0;
    margin: 0;
    padding: 0;
    border: 0;
    overflow-wrap: anywhere;
  }
  legend {
    margin-block-end: var(--s2);
    padding: 0;
    font-weight: 560;
  }
</style>
