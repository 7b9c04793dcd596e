<!-- What is to be filled: each position with its candidates and what is missing. -->
<script lang="ts">
  import { saying } from '../api/client.ts';
  import { hiring, type PositionLine } from '../api/hiring.ts';
  import { date } from '../formats.ts';
  import Modal from '../parts/Modal.svelte';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import CalendarLink from '../positions/CalendarLink.svelte';
  import NewPosition from '../positions/NewPosition.svelte';
  import { accessText } from '../strings/positionAccess.ts';
  import { positions as s } from '../strings/positions.ts';
  import { t } from '../strings.ts';

  let items = $state.raw<PositionLine[]>([]);
  let next = $state<string | null>(null);
  let loaded = $state(false);
  let trouble = $state('');
  let adding = $state(new URLSearchParams(location.search).has('new'));

  let open = $derived(items.filter((one) => one.state === 'open'));
  let closed = $derived(items.filter((one) => one.state === 'closed'));

  async function read(more = false): Promise<void> {
    trouble = '';
    try {
      const page = await hiring.positions(more && next ? next : undefined);
      items = more ? [...items, ...page.items] : page.items;
      next = page.next;
      loaded = true;
    } catch (error) {
      trouble = saying(error);
    }
  }
  void read();
</script>

{#snippet line(position: PositionLine)}
  <li data-position={position.id}>
    <div class="what">
      <h2><a href="/positions/{position.id}">{position.title}</a></h2>
      <p class="small soft">
        {position.kit ? s.kit(position.kit.title, position.kit.version) : s.noKit}
      </p>
    </div>
    <p class="number">{s.candidates(position.candidates)}</p>
    <p class="state">
      {#if position.restricted}<span class="badge">{accessText.badge}</span>{/if}
      {#if position.closed_at}
        <span class="badge">{s.closedOn(date(position.closed_at))}</span>
      {:else if position.cards_missing > 0}
        <span class="badge warn">{s.cardsMissing(position.cards_missing)}</span>
      {:else}
        <span class="badge good">{s.open}</span>
      {/if}
    </p>
  </li>
{/snippet}

<div class="stack wide">
  <PageHead title={s.title} about={s.about}>
    {#if open.length > 0}
      <button class="button primary" type="button" onclick={() => (adding = true)}>{s.add}</button>
    {/if}
  </PageHead>
  {#if trouble}
    <Notice kind="bad" text={trouble}>
      <button class="button" type="button" onclick={() => read(loaded)}>{t.retry}</button>
    </Notice>
  {/if}
  {#if !loaded && !trouble}
    <p class="soft" role="status">{t.loading}</p>
  {:else if loaded}
    {#if open.length > 0}
      <ul class="card">
        {#each open as position (position.id)}{@render line(position)}{/each}
      </ul>
    {:else}
      <section class="card stack" aria-labelledby="empty">
        <h2 id="empty">{s.emptyTitle}</h2>
        <p class="soft">{s.emptyAbout}</p>
        <div>
          <button class="button primary" type="button" onclick={() => (adding = true)}
            >{s.add}</button
          >
        </div>
      </section>
    {/if}
    {#if closed.length > 0}
      <details>
        <summary>{s.closedOnes}</summary>
        <ul class="card">
          {#each closed as position (position.id)}{@render line(position)}{/each}
        </ul>
      </details>
    {/if}
    {#if next}
      <p><button class="button" type="button" onclick={() => read(true)}>{t.more}</button></p>
    {/if}
    <CalendarLink />
  {/if}
</div>

<Modal bind:open={adding} title={s.fresh.title}>
  <NewPosition onclose={() => (adding = false)} />
</Modal>

<style>
  ul.card {
    padding-block: var(--s2);
  }
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) 9rem 14rem;
    gap: var(--s2) var(--s4);
    align-items: center;
    padding-block: var(--s3);
    border-block-end: 1px solid var(--line);
  }
  li:last-child {
    border-block-end: 0;
  }
  li h2 {
    font-size: var(--lead);
  }
  li a {
    display: inline-flex;
    align-items: center;
    min-height: var(--target);
  }
  .state {
    text-align: end;
  }
  summary {
    min-height: var(--target);
    align-content: center;
  }
  @media (max-width: 48rem) {
    li {
      grid-template-columns: minmax(0, 1fr) auto;
    }
    .what {
      grid-column: 1 / -1;
    }
  }
</style>
