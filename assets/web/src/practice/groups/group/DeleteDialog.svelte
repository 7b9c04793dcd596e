<!-- Deletes a group, after saying what goes and offering its record as a file. -->
<script lang="ts">
  import { groupText as s } from '#messages';
  import Notice from '../../../parts/Notice.svelte';
  import { go } from '../../../router.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Confirm from '../../../ui/Confirm.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { type Group, groupsApi } from '../api.ts';
  import { groupExports } from './exports.ts';

  let { group, onclose }: { group: Group; onclose: () => void } = $props();

  async function run(): Promise<void> {
    await groupsApi.delete(group);
    go('/groups', { replace: true });
    toast.show(s.deleted);
  }
</script>

<Confirm
  danger
  title={s.deleteNamed({ name: group.name })}
  text={s.deleteAbout({ count: group.members ?? 0 })}
  action={s.delete}
  {run}
  {onclose}
>
  {#if group.to_review}<Notice kind="warn" text={s.waiting({ count: group.to_review })} />{/if}
  {#if group.role === 'coach'}
    <p>{s.exportFirst}</p>
    <div class="row">
      {#each groupExports(group.id) as { href, label } (href)}<Button {href} download>
          {label}
        </Button>{/each}
    </div>
  {:else}
    <p>{s.askForExport}</p>
  {/if}
</Confirm>
