<!-- Offers a coach's earlier comments: a few that match what is typed, and all in a dialog. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { register } from '../../../commands.svelte.ts';
  import Modal from '../../../parts/Modal.svelte';
  import { onChange } from '../../questions/onChange.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import SearchField from '../../../ui/SearchField.svelte';
  import { groupsApi } from '../api.ts';
  import { panelText as s } from '#messages';
  import { matcher } from '../../../lib/search.ts';

  interface Props {
    typed: string;
    revision: number;
    onchoose: (text: string) => void;
  }
  let { typed, revision, onchoose }: Props = $props();
  const SHOWN = 3;
  const earlier = new Resource(groupsApi.reusable);
  let open = $state(false);
  let search = $state('');
  let all = $derived(earlier.value?.items.map(({ text }) => text) ?? []);
  let suggested = $derived([...new Set([...matching(typed), ...all])].slice(0, SHOWN));

  onChange(
    () => revision,
    () => void earlier.load(),
  );
  onMount(() =>
    register([{ id: 'review-reuse', label: s.earlier, keys: ['r'], run: () => (open = true) }]),
  );

  function matching(part: string): string[] {
    return all.filter(matcher(part));
  }
  // It completes what is typed, or else follows it.
  async function choose(text: string): Promise<void> {
    open = false;
    await tick();
    onchoose(matching(typed).includes(text) ? text : `${typed.trimEnd()} ${text}`);
  }
</script>

{#if all.length > 0 || earlier.problem}
  <div class="chips small soft" role="group" aria-label={s.reuse}>
    <span>{s.reuse}</span>
    {#each suggested as text (text)}
      <button class="badge" type="button" title={text} onclick={() => choose(text)}>{text}</button>
    {/each}
    <button class="badge all" type="button" aria-haspopup="dialog" onclick={() => (open = true)}>
      {s.allEarlier}
    </button>
  </div>
{/if}
{#if open}
  <Modal bind:open title={s.earlier}>
    <SearchField label={s.searchEarlier} bind:value={search} />
    <Loaded resource={earlier}>
      <ul class="stack tight">
        {#each matching(search) as text (text)}
          <li><Button variant="quiet" onclick={() => choose(text)}>{text}</Button></li>
        {:else}<li class="soft">{s.noEarlier}</li>{/each}
      </ul>
    </Loaded>
  </Modal>
{/if}

<style>
  .chips {
    display: flex;
    align-items: center;
    gap: var(--s2);
  }
  .badge {
    display: block;
    flex: 1 1 0;
    min-width: 0;
    max-width: max-content;
    min-height: calc(var(--target) - 0.5rem);
    overflow: hidden;
    border: 0;
    text-overflow: ellipsis;
    cursor: pointer;
  }
  span,
  .all {
    flex: none;
  }
  li :global(.button) {
    justify-content: start;
    width: 100%;
    text-align: start;
    overflow-wrap: anywhere;
  }
  @media (max-width: 30rem) {
    .chips {
      flex-wrap: wrap;
    }
    .badge:not(.all) {
      flex-basis: 40%;
    }
  }
</style>
