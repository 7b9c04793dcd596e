<!-- Offers a coach's saved comments: a few that match what is typed, and all in a dialog. -->
<script lang="ts">
  import Trash from '@lucide/svelte/icons/trash';
  import { onMount, tick } from 'svelte';
  import { saying } from '../../../api/client.ts';
  import { register } from '../../../commands.svelte.ts';
  import Modal from '../../../parts/Modal.svelte';
  import Notice from '../../../parts/Notice.svelte';
  import Button from '../../../ui/Button.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import SearchField from '../../../ui/SearchField.svelte';
  import type { SavedComments } from './saved.ts';
  import { panelText as s } from '#messages';
  import { matcher } from '../../../lib/search.ts';

  interface Props {
    typed: string;
    saved: SavedComments;
    onchoose: (text: string) => void;
  }
  let { typed, saved, onchoose }: Props = $props();
  const SHOWN = 3;
  let field = $state<SearchField>();
  let removed = $state('');
  let problem = $state('');
  let open = $state(false);
  let search = $state('');
  let all = $derived(saved.all.map(({ text }) => text));
  let suggested = $derived([...new Set([...matching(typed), ...all])].slice(0, SHOWN));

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
  async function change(request: Promise<void>, removedText: string): Promise<void> {
    problem = await request.then(() => '', saying);
    if (!problem) removed = removedText;
    field?.focus();
  }
</script>

{#if all.length > 0 || saved.problem}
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
  <Modal bind:open title={s.earlier} onclose={() => (removed = '')}>
    <SearchField bind:this={field} label={s.searchEarlier} bind:value={search} />
    {#if problem}<Notice kind="bad" text={problem} />{/if}
    {#if removed}
      <Notice text={s.unsavedForReuse}>
        <Button onclick={() => change(saved.add(removed), '')}>{s.saveAgain}</Button>
      </Notice>
    {/if}
    <Loaded resource={saved}>
      <ul class="stack tight">
        {#each saved.all.filter(({ text }) => matcher(search)(text)) as one (one.id)}
          <li>
            <Button variant="quiet" onclick={() => choose(one.text)}>{one.text}</Button>
            <Button
              variant="quiet"
              aria-label={s.removeSaved({ text: one.text })}
              onclick={() => change(saved.remove(one), one.text)}
            >
              <Trash />
            </Button>
          </li>
        {:else}<li class="soft">{all.length > 0 ? s.noEarlier : s.noneSaved}</li>{/each}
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
  li {
    display: flex;
    align-items: start;
  }
  li :global(.button:first-child) {
    justify-content: start;
    flex: 1;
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
