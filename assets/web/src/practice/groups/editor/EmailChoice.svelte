<!-- Whether a new assignment is emailed. The tick is never restored, since it shows the list. -->
<script lang="ts">
  import { assignmentEditorText as s } from '#messages';
  import Checkbox from '../../../ui/Checkbox.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { editorApi, reachedIds } from './api.ts';
  import RecipientList from './RecipientList.svelte';

  let { groupId }: { groupId: string } = $props();
  const found = new Resource(() => editorApi.recipients(groupId));
  let isOn = $state(false);
  let list = $state<HTMLElement>();

  export function recipients(): string[] {
    return isOn ? reachedIds(found.value) : [];
  }

  $effect(() => {
    list?.scrollIntoView({ block: 'center' });
  });
</script>

<Loaded resource={found}>
  {#snippet children({ sends_email, people })}
    {#if sends_email && people.length > 0}
      <Checkbox label={s.email} bind:checked={isOn} />
      {#if isOn}<div class="stack" bind:this={list}><RecipientList {people} /></div>{/if}
    {:else}
      <p class="small soft">{s.withoutEmail}</p>
    {/if}
  {/snippet}
</Loaded>
