<!-- The coach's question library, without programming problems: a hand-in has no code. -->
<script lang="ts">
  import Loaded from '../../../ui/Loaded.svelte';
  import { PagedList } from '../../../ui/pagedList.svelte.ts';
  import SearchField from '../../../ui/SearchField.svelte';
  import ShowMore from '../../../ui/ShowMore.svelte';
  import { editorApi } from './api.ts';
  import type { Ticks } from './fields.ts';
  import { assignmentEditorText as s } from '#messages';
  import QuestionChoices from './QuestionChoices.svelte';

  let { ticks }: { ticks: Ticks } = $props();
  let search = $state('');
  const list = new PagedList((cursor) => editorApi.library(search.trim(), cursor));
  let choices = $derived(
    (list.value?.items ?? []).filter((one) => !one.is_code).map(({ text }) => ({ text })),
  );
</script>

<!-- Enter searches, and must not submit the form around it. -->
<div role="presentation" onkeydown={(event) => event.key === 'Enter' && event.preventDefault()}>
  <SearchField label={s.search} bind:value={search} onsearch={() => list.load()} />
</div>
<Loaded resource={list}>
  <QuestionChoices {choices} {ticks} />
  {#if choices.length === 0 && !list.value?.next}<p class="soft" role="status">{s.noMatch}</p>{/if}
  <ShowMore {list} />
</Loaded>
