<!-- All question kits: what is being written, the organisation's own, and the built-in ones. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { saying } from '../api/client.ts';
  import { hiring, type KitList, type WholeKit } from '../api/hiring.ts';
  import { filterOf, keepFilters } from '../debrief/address.ts';
  import { dateTime } from '../formats.ts';
  import { duplicated } from '../kits/begin.ts';
  import DeleteKit from '../kits/DeleteKit.svelte';
  import ImportKit from '../kits/ImportKit.svelte';
  import KitRow from '../kits/KitRow.svelte';
  import { announce } from '../parts/announce.svelte.ts';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import { go } from '../router.svelte.ts';
  import { t } from '../strings.ts';
  import { kits as s } from '../strings/kits.ts';

  // So many kits are read at a glance; more are found by searching.
  const GLANCE = 12;
  const uid = $props.id();
  let list = $state.raw<KitList | null>(null);
  let trouble = $state('');
  let importing = $state(false);
  let deleting = $state.raw<WholeKit | null>(null);
  let busy = $state(false);
  let wanted = $state(filterOf('find'));

  let items = $derived(list?.items ?? []);
  let drafts = $derived(list?.drafts ?? []);
  let shown = $derived.by(() => {
    const words = wanted.toLowerCase().split(/\s+/);
    return items.filter((kit) => {
      const text = `${kit.title} ${kit.role}`.toLowerCase();
      return words.every((word) => text.includes(word));
    });
  });
  let own = $derived(shown.filter((kit) => !kit.built_in));
  let builtIn = $derived(shown.filter((kit) => kit.built_in));
  // Then the first kit is the next step, and its button stands where the kits would be.
  let empty = $derived(
    list !== null && drafts.length === 0 && items.every((kit) => kit.built_in),
  );

  onMount(() => void read());

  async function read(): Promise<void> {
    trouble = '';
    try {
      list = await hiring.kits();
    } catch (error) {
      trouble = saying(error);
    }
  }
  async function duplicate(kit: WholeKit): Promise<void> {
    if (busy) return;
    [busy, trouble] = [true, ''];
    try {
      const id = await duplicated(kit);
      go(`/kits/${id}`);
      announce(s.copied(s.copyOf(kit.title)));
    } catch (error) {
      trouble = saying(error);
    }
    busy = false;
  }
  function stateOf(id: string): string {
    const kit = items.find((one) => one.id === id);
    return kit ? s.list.draftOf(kit.version) : s.list.draftNew;
  }
</script>

<div class="stack wide">
  <PageHead title={s.title} about={s.about}>
    {#if list}
      <button class="button" type="button" onclick={() => (importing = true)}>{s.import.act}</button>
      {#if !empty}<a class="button primary" href="/kits/new">{s.add}</a>{/if}
    {/if}
  </PageHead>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      {#if !list}<button class="button" type="button" onclick={read}>{t.retry}</button>{/if}
    </Notice>
  {/if}
  {#if !list && !trouble}
    <p class="soft" role="status">{t.loading}</p>
  {:else if list}
    {#if empty}
      <section class="card empty stack" aria-labelledby="empty">
        <h2 id="empty">{s.list.ownEmptyTitle}</h2>
        <p class="soft">{s.list.ownEmpty}</p>
        <p><a class="button primary" href="/kits/new">{s.add}</a></p>
      </section>
    {/if}
    {#if drafts.length > 0}
      <section class="stack tight" aria-labelledby="drafts">
        <h2 id="drafts">{s.list.drafts}</h2>
        <ul class="card kits">
          {#each drafts as draft (draft.id)}
            <li class="row apart">
              <div>
                <a href="/kits/{draft.id}">{draft.title || s.untitled}</a>
                <p class="small soft">{s.list.draftBy(draft.by, dateTime(draft.at))}</p>
              </div>
              <span class="badge warn">{stateOf(draft.id)}</span>
            </li>
          {/each}
        </ul>
      </section>
    {/if}
    {#if items.length > GLANCE}
      <div class="find">
        <label for="find-{uid}">{s.list.find}</label>
        <input
          class="input"
          id="find-{uid}"
          type="search"
          bind:value={wanted}
          oninput={() => keepFilters({ find: wanted.trim() })}
        />
      </div>
    {/if}
    {#if own.length > 0}{@render part('own', s.list.own, '', own)}{/if}
    {#if builtIn.length > 0}
      {@render part('built-in', s.list.builtIn, s.list.builtInAbout, builtIn)}
    {/if}
    {#if shown.length === 0 && items.length > 0}<p class="soft" role="status">{s.list.foundNone}</p>{/if}
  {/if}
</div>

{#snippet part(id: string, title: string, about: string, kits: readonly WholeKit[])}
  <section class="stack tight" aria-labelledby={id}>
    <h2 {id}>{title}</h2>
    {#if about}<p class="small soft">{about}</p>{/if}
    <ul class="card kits">
      {#each kits as kit (kit.id)}
        <KitRow {kit} onduplicate={() => void duplicate(kit)} ondelete={() => (deleting = kit)} />
      {/each}
    </ul>
  </section>
{/snippet}

<DeleteKit bind:kit={deleting} ondeleted={read} />
{#if list}<ImportKit bind:open={importing} {list} />{/if}

<style>
  .empty {
    border-color: transparent;
    background: var(--accent-soft);
  }
  .kits {
    padding-block: var(--s2);
  }
  li {
    padding-block: var(--s2);
    border-block-end: 1px solid var(--line);
  }
  li:last-child {
    border-block-end: 0;
  }
  li a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  .find {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: var(--s2) var(--s3);
  }
  .find label {
    font-weight: 560;
  }
  .find .input {
    flex: 0 1 20rem;
    width: auto;
  }
</style>
