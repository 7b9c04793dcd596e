<!-- Loads the next page of a list, if it has one. -->
<script lang="ts" generics="Item">
  import { saying } from '../api/client.ts';
  import Notice from '../parts/Notice.svelte';
  import { t } from '#messages';
  import Button from './Button.svelte';
  import type { PagedList } from './pagedList.svelte.ts';

  let { list, label = t.more }: { list: PagedList<Item>; label?: string } = $props();
  let busy = $state(false);
  let problem = $state('');

  async function load(): Promise<void> {
    busy = true;
    problem = await list.loadMore().then(() => '', saying);
    busy = false;
  }
</script>

{#if list.value?.next}
  {#if problem}<Notice kind="bad" text={problem} />{/if}
  <div><Button {busy} onclick={load}>{label}</Button></div>
{/if}
