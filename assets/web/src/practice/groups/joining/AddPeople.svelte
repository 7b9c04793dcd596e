<!-- Adds a pasted list of people to those who are invited to a group. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Draft } from '../../../lib/draft.svelte.ts';
  import { explain } from '../../../lib/errors.ts';
  import { Form, needed } from '../../../parts/form.svelte.ts';
  import Notice from '../../../parts/Notice.svelte';
  import FormDialog from '../../../ui/FormDialog.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import TextField from '../../../ui/TextField.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { joiningApi } from './api.ts';
  import { additions } from './changes.svelte.ts';
  import { inviteText as s, t } from '#messages';

  let { groupId, onclose }: { groupId: string; onclose: () => void } = $props();
  const form = new Form();
  const draft = new Draft(`invitations.${untrack(() => groupId)}`);
  const list = new Resource(() => joiningApi.invitations(groupId));
  let result = $state<Awaited<ReturnType<typeof joiningApi.invite>> | null>(null);

  async function run(): Promise<void> {
    result = null;
    const done = await joiningApi.invite(groupId, draft.text);
    additions.count += 1;
    if (done.skipped.length > 0) {
      result = done;
      return;
    }
    draft.text = '';
    onclose();
    toast.show(s.added({ count: done.accepted, emailed: done.emailed }));
  }
</script>

<FormDialog
  title={s.title}
  action={list.value?.sends_mail ? s.send : s.add}
  focus="textarea"
  checks={{ text: needed(draft.text) }}
  {form}
  {run}
  {onclose}
>
  <TextField
    name="text"
    rows={8}
    label={s.label}
    about={s.paste}
    placeholder={s.placeholder}
    error={form.errors['text']}
    bind:value={draft.text}
  />
  {#if result}
    {#if result.accepted > 0}
      <Notice kind="good" text={s.added({ count: result.accepted, emailed: result.emailed })} />
    {/if}
    <Notice kind="warn" text={s.skipped}>
      <ul class="small">
        {#each result.skipped as row, index (index)}
          {@const problem = {
            status: 0,
            code: 'input.invalid',
            detail: row.problem,
            ...row.reason,
          }}
          {#await explain(problem) then { message }}
            <li>
              {t.labelled({
                label: row.email ?? s.line({ line: row.line ?? 0 }),
                value: message,
              })}
            </li>
          {/await}
        {/each}
      </ul>
    </Notice>
  {:else if list.value}
    <p class="small soft">{list.value.sends_mail ? s.withMail : s.withoutMail}</p>
  {/if}
</FormDialog>

<style>
  li {
    overflow-wrap: anywhere;
  }
</style>
