<!-- Tells a coach that an erased member may still be on the class list. -->
<script lang="ts">
  import { groupText } from '#messages';
  import Notice from '../../../parts/Notice.svelte';
  import Button from '../../../ui/Button.svelte';
  import type { Group } from '../api.ts';
  import { recountWith } from '../waiting.svelte.ts';
  import ListCheckDialog from './ListCheckDialog.svelte';

  let { group, onchanged }: { group: Group; onchanged: () => Promise<unknown> } = $props();
  const s = groupText.listCheck;
  let isOpen = $state(false);

  recountWith(() => [group.check_list]);
</script>

{#if group.check_list}
  <Notice kind="warn" text={s.about}>
    <Button onclick={() => (isOpen = true)}>{s.check}</Button>
  </Notice>
{/if}
{#if isOpen}
  <ListCheckDialog groupId={group.id} {onchanged} onclose={() => (isOpen = false)} />
{/if}
