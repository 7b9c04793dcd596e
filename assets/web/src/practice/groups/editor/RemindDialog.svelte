<!-- Reminds the members who have not handed in, after showing who gets the email. -->
<script lang="ts">
  import { assignmentEditorText as s } from '#messages';
  import { Form } from '../../../parts/form.svelte.ts';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { toast } from '../../../ui/toast.svelte.ts';
  import type { Assignment } from '../api.ts';
  import { editorApi, reachedIds } from './api.ts';
  import RecipientList from './RecipientList.svelte';

  let { assignment, onclose }: { assignment: Assignment; onclose: () => void } = $props();
  const form = new Form();
  const found = new Resource(() => editorApi.toRemind(assignment.id));

  async function run(): Promise<void> {
    // The coach has not seen the list yet.
    if (!found.value) return found.load();

    const to = reachedIds(found.value);
    await editorApi.remind(assignment.id, to);
    onclose();
    toast.show(s.reminded({ count: to.length }));
  }
</script>

<FormDialog title={s.remindTitle} action={s.sendReminder} {form} checks={{}} {run} {onclose}>
  <p>{s.remindAbout}</p>
  <Loaded resource={found}>
    {#snippet children({ sends_email, people })}
      {#if sends_email}<RecipientList {people} />{:else}<p class="soft">{s.noServer}</p>{/if}
    {/snippet}
  </Loaded>
</FormDialog>
