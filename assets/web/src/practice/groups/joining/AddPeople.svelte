<!-- Imports a class list, once the coach has seen whom it adds, changes and emails. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Schemas } from '../../../lib/api/schemas.ts';
  import { Draft } from '../../../lib/draft.svelte.ts';
  import { deviceStore } from '../../../lib/storage.ts';
  import { Form } from '../../../parts/form.svelte.ts';
  import type { ListOptions } from '../../../shared/imports/api.ts';
  import { ListImport, type ReadList } from '../../../shared/imports/list.svelte.ts';
  import ListDialog from '../../../shared/imports/ListDialog.svelte';
  import type { UntickedValue } from '../../../shared/imports/untickedValues.ts';
  import Disclosure from '../../../ui/Disclosure.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { joiningApi } from './api.ts';
  import { additions } from './changes.svelte.ts';
  import { effectsOf } from './effects.ts';
  import { classListText, inviteText as s } from '#messages';

  let { groupId, onclose }: { groupId: string; onclose: () => void } = $props();
  const form = new Form();
  const draft = new Draft(`invitations.${untrack(() => groupId)}`);
  const unticked = deviceStore.slot<UntickedValue[]>(
    `greenroom.unticked.${untrack(() => groupId)}`,
  );
  const list = new ListImport(draft.text, { read, invites: true, unticked });
  // So few missing people are probably no accident, and are shown at once.
  const MISSING_SHOWN_MAX = 5;
  let sendsMail = $state(false);
  let changes = $state.raw<Schemas['ClassListChanges'] | null>(null);

  let rows = $derived(changes?.rows ?? []);
  let updates = $derived(rows.some((row) => row.before && row.changes));
  let emails = $derived(rows.filter((row) => row.emailed).length);
  let isInviting = $derived(sendsMail && !updates && emails === list.ready.length);
  // A list that has none of the group's people only adds to it.
  let missing = $derived(rows.some((row) => row.before) ? (changes?.missing ?? []) : []);

  let action = $derived.by(() => {
    const n = list.ready.length;
    if (isInviting) return s.send({ n });
    return updates ? classListText.update : s.add({ n });
  });
  let consequence = $derived.by(() => {
    if (isInviting) return s.withMail;
    if (sendsMail) return classListText.emails({ count: emails });
    return rows.length > 0 && rows.every((row) => row.before) ? '' : s.withoutMail;
  });

  $effect(() => {
    draft.text = list.text;
  });

  async function read(source: File | string, options: ListOptions): Promise<ReadList> {
    const preview = await joiningApi.preview(groupId, source, options);
    sendsMail = preview.sends_mail;
    changes = preview.class_list;

    const effects = effectsOf(preview.list.rows, changes?.rows ?? []);
    return { ...preview.list, known: preview.known, effects };
  }

  async function add(): Promise<string> {
    const { emailed } = await joiningApi.invite(groupId, list.source, list.options);
    additions.count += 1;
    const isPlain = emailed ? isInviting : !updates;
    return isPlain ? s.added({ count: list.ready.length, emailed }) : classListText.updated;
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
  {action}
  {consequence}
  {add}
  {onadded}
  {onclose}
>
  {#snippet settings()}
    {#if missing.length > 0}
      <Disclosure
        title={classListText.missing({ count: missing.length })}
        open={missing.length <= MISSING_SHOWN_MAX}
      >
        <ul class="small">
          {#each missing as { name, student_number, email }, n (n)}
            <li><bdi>{name}</bdi> <span class="soft">{student_number ?? email}</span></li>
          {/each}
        </ul>
        <p class="small soft">{classListText.missingStay}</p>
      </Disclosure>
    {/if}
  {/snippet}
</ListDialog>
