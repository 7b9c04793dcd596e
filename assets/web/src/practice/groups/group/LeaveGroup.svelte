<!-- Lets a member leave a group, after saying what that does. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { session } from '../../../session.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Confirm from '../../../ui/Confirm.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { type Group, groupsApi } from '../api.ts';
  import { groupText as s } from '#messages';

  let { group, onleft }: { group: Group; onleft: () => unknown } = $props();
  let asking = $state(false);

  async function run(): Promise<void> {
    await groupsApi.removeMember(group.id, session.me?.id ?? '');
    toast.show(s.left({ name: group.name }));
    await onleft();
    await tick();
    document.querySelector('h1')?.focus();
  }
</script>

<Button variant="quiet" onclick={() => (asking = true)}>{s.leave}</Button>
{#if asking}
  <div>
    <Confirm
      danger
      title={s.leaveNamed({ name: group.name })}
      text={s.leaveAbout}
      action={s.leave}
      {run}
      onclose={() => (asking = false)}
    />
  </div>
{/if}

<style>
  /* The dialog would inherit these from a table cell. */
  div {
    text-align: start;
    white-space: normal;
  }
</style>
