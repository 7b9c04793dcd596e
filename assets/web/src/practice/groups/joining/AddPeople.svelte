<!-- Invites a list of people to a group, once the coach has seen who they are. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { Draft } from '../../../lib/draft.svelte.ts';
  import { Form } from '../../../parts/form.svelte.ts';
  import type { ListOptions } from '../../../shared/imports/api.ts';
  import { ListImport, type ReadList } from '../../../shared/imports/list.svelte.ts';
  import ListDialog from '../../../shared/imports/ListDialog.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { joiningApi } from './api.ts';
  import { additions } from './changes.svelte.ts';
  import { inviteText as s } from '#messages';

  let { groupId, onclose }: { groupId: string; onclose: () => void } = $props();
  const form = new Form();
  const draft = new Draft(`invitations.${untrack(() => groupId)}`);
  const list = new ListImport(draft.text, { read, invites: true });
  let sendsMail = $state(false);

  $effect(() => {
    draft.text = list.text;
  });

  async function read(source: File | string, options: ListOptions): Promise<ReadList> {
    const preview = await joiningApi.preview(groupId, source, options);
    sendsMail = preview.sends_mail;
    return { ...preview.list, known: preview.known };
  }

  async function add(): Promise<string> {
    const { emailed } = await joiningApi.invite(groupId, list.source, list.options);
    additions.count += 1;
    return s.added({ count: list.ready.length, emailed });
  }

  function onadded(result: string): void {
    if (list.rejected.length > 0) return;

    draft.text = '';
    onclose();
    if (result) toast.show(result);
  }
</script>

<ListDialog
  title={s.title}
  label={s.label}
  about={s.paste}
  {list}
  {form}
  action={sendsMail ? s.send({ n: list.ready.length }) : s.add({ n: list.ready.length })}
  consequence={sendsMail ? s.withMail : s.withoutMail}
  {add}
  {onadded}
  {onclose}
/>
