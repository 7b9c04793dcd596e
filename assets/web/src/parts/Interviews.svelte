<!-- One's own live interviews, upcoming ones first, with the way on. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { saying } from '../api/client.ts';
  import { api } from '../api/routes.ts';
  import type { InterviewSummary } from '../api/types.ts';
  import { dateTime } from '../formats.ts';
  import { mixLabel } from '../modes.ts';
  import { session } from '../session.svelte.ts';
  import { homeText } from '../strings/home.ts';
  import { plain, t } from '../strings.ts';
  import { visit } from '../strings/visit.ts';
  import { inAgendaOrder, timeOf } from '../visit/agenda.ts';
  import Notice from './Notice.svelte';

  // `except`: interviews that the page already shows elsewhere.
  let { except }: { except: ReadonlySet<string | null> } = $props();
  let items = $state<InterviewSummary[]>([]);
  let next = $state<string | null>(null);
  let trouble = $state('');
  let wanted = $derived(items.filter(({ kind }) => kind === 'live'));
  let listed = $derived(inAgendaOrder(wanted.filter(({ id }) => !except.has(id))));

  onMount(() => void read());

  async function read(more = false): Promise<void> {
    trouble = '';
    try {
      const page = await api.interviews(more && next ? next : undefined);
      items = more ? [...items, ...page.items] : page.items;
      next = page.next;
    } catch (error) {
      trouble = saying(error);
    }
  }
  // What a live interview leaves. The room knows who had which part in it, and leads interviewers on
  // to their scorecard; whoever decides need not have been in it.
  let left = $derived.by(() => {
    const { card, cardNamed, debrief, debriefNamed } = visit.list;
    const role = session.me?.role;
    if (role === 'manager' || role === 'admin') {
      return { to: 'debriefs', label: debrief, named: debriefNamed };
    }
    return { to: 'rooms', label: card, named: cardNamed };
  });
  const badge = {
    scheduled: '',
    lobby: '',
    live: 'warn',
    finished: 'good',
    cancelled: '',
  } as const;
</script>

{#if trouble || next || listed.length > 0}
  <section class="stack" aria-labelledby="interviews">
    <h2 id="interviews">{homeText.home.listTitle}</h2>
    {#if trouble}
      <Notice kind="bad" text={trouble}>
        <button class="button" type="button" onclick={() => read()}>{t.retry}</button>
      </Notice>
    {/if}
    <ul>
      {#each listed as item (item.id)}
        {@const time = timeOf(item)}
        <li>
          <div class="what">
            <p class="title"><bdi>{item.title}</bdi>{#if item.candidates}: {item.candidates}{/if}</p>
            <p class="small soft">
              {time ? dateTime(time) : visit.list.untimed}{#if item.mode}{' · '}{mixLabel(
                  item.mode,
                  plain,
                )}{/if}
            </p>
          </div>
          <span class="badge {badge[item.state]}">{t.states[item.state]}</span>
          <div class="way">
            {#if item.state === 'finished'}
              <a class="button" href="/{left.to}/{item.id}" aria-label={left.named(item.title)}
                >{left.label}</a
              >
            {:else if item.state !== 'cancelled'}
              <a class="button" href="/rooms/{item.id}" aria-label={visit.list.openNamed(item.title)}
                >{visit.list.open}</a
              >
            {/if}
          </div>
        </li>
      {/each}
    </ul>
    {#if next}
      <p><button class="button" type="button" onclick={() => read(true)}>{t.more}</button></p>
    {/if}
  </section>
{/if}

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto 7rem;
    gap: var(--s2) var(--s4);
    align-items: center;
    padding-block: 0.75rem;
    border-block-end: 1px solid var(--line);
  }
  li:last-child {
    border-block-end: 0;
  }
  .title {
    font-weight: 560;
  }
  .way {
    text-align: end;
  }
  @media (max-width: 40rem) {
    li {
      grid-template-columns: minmax(0, 1fr) auto;
    }
    .way {
      grid-column: 2;
    }
  }
</style>
