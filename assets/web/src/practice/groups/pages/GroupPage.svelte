<!-- One group: its table for a coach, and its settings for an admin. A member has it in Account. -->
<script lang="ts">
  import Users from '@lucide/svelte/icons/users';
  import { groupText as s } from '#messages';
  import { go } from '../../../router.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { groupsApi } from '../api.ts';
  import CoachesDialog from '../group/CoachesDialog.svelte';
  import GroupHead from '../group/GroupHead.svelte';
  import { keepFresh } from '../refresh.ts';
  import TermView from '../table/TermView.svelte';

  let { id }: { id: string } = $props();
  const resource = new Resource(() => groupsApi.one(id));
  const onchanged = (): Promise<void> => resource.load();
  let isChoosing = $state(false);

  keepFresh(onchanged);
  $effect(() => {
    if (resource.value?.members === null) go('/account', { replace: true });
  });
</script>

<div class="stack">
  <Loaded {resource}>
    {#snippet children(group)}
      {#if group.role === 'coach'}
        <TermView {group} reload={onchanged} />
      {:else if group.members !== null}
        <GroupHead {group} {onchanged} />
        <EmptyState
          icon={Users}
          title={s.memberCount({ count: group.members })}
          text={s.manageOnly}
        >
          <Button onclick={() => (isChoosing = true)}>{s.chooseCoaches}</Button>
        </EmptyState>
      {/if}
      {#if isChoosing}<CoachesDialog
          {group}
          {onchanged}
          onclose={() => (isChoosing = false)}
        />{/if}
    {/snippet}
  </Loaded>
</div>
