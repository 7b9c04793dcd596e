<!-- One interview: lobby, questions and answers, and the way to the report. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { ApiError, saying } from '../api/client.ts';
  import { api } from '../api/routes.ts';
  import type { Interview } from '../api/types.ts';
  import { register } from '../commands.svelte.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import Notice from '../parts/Notice.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Lazy from '../parts/Lazy.svelte';
  import Banner from '../room/Banner.svelte';
  import { reportReady } from '../room/report.ts';
  import { Room } from '../room/room.svelte.ts';
  import { decides } from '../roles.ts';
  import { go } from '../router.svelte.ts';
  import { session } from '../session.svelte.ts';
  import { isUnread } from '../speech/unread.ts';
  import { t } from '../strings.ts';
  import { names, roomOf } from '../strings/visit.ts';
  import RoomFacts from '../visit/RoomFacts.svelte';

  let { id }: { id: string } = $props();
  const room = new Room(untrack(() => id));

  // The candidate of a live interview does not want their words kept.
  let declined = $state(false);
  let view = $derived(room.view);
  let title = $derived(view.title || t.room.fallbackTitle);
  // For those who interview or look on; candidates know who they are.
  let candidates = $derived(
    view.asks || view.watches ? view.members.filter(({ part }) => part === 'candidate') : [],
  );
  let heading = $derived(
    candidates.length > 0 ? roomOf(names(candidates.map((one) => one.display_name)), title) : title,
  );
  let over = $derived(
    view.state === 'finished' || (room.link.state === 'ended' && room.link.why === 'finished'),
  );
  // A practice has the whole window, with its own top bar.
  let practises = $derived(
    view.kind === 'practice' &&
      view.members.length > 0 &&
      !view.watches &&
      view.state !== 'cancelled' &&
      (room.link.state !== 'ended' || over),
  );

  // Managers and admins may read an interview that they are not a member of, without a socket.
  let entered = $state(!decides(session.me?.role));
  let outside = $state.raw<Interview | null>(null);
  let trouble = $state('');
  async function checkMembership(): Promise<void> {
    trouble = '';
    try {
      const found = await api.interview(id);
      const part = found.members.find((one) => one.person_id === session.me?.id)?.part;
      if (!part || (part === 'observer' && found.state === 'finished')) outside = found;
      else entered = true;
    } catch (error) {
      const isAbsent = error instanceof ApiError && error.status === 404;
      outside = null;
      trouble = isAbsent ? t.link.not_found : saying(error);
    }
  }
  $effect(() => (entered ? untrack(() => room.open()) : undefined));

  let stillHere: () => boolean = () => false;
  onMount(() => {
    let alive = true;
    stillHere = () => alive;
    if (!entered) void checkMembership();
    const forget = register([
      { id: 'answer', label: t.keys.answer, keys: ['a'], run: toAnswer },
      {
        id: 'submit',
        label: t.keys.submit,
        keys: ['Ctrl', 'Enter'],
        shownOnly: true,
        run: toAnswer,
      },
      { id: 'report', label: t.keys.report, keys: ['g', 'r'], run: toReport },
    ]);
    return () => {
      alive = false;
      forget();
    };
  });
  const loadConsole = () => import('../rating/Console.svelte');
  const loadDuring = () => import('../visit/During.svelte');
  // Fetched in the lobby, so that an outage or an upgrade cannot block the start of the interview.
  $effect(() => {
    if (view.state !== 'lobby' && view.state !== 'scheduled') return;
    if (view.kind !== 'live' || view.watches) return;
    void (view.asks ? loadConsole() : loadDuring()).catch(() => undefined);
  });
  // The events of an interview that is over begin it once more as they are replayed: it stays over.
  let ended = $state(false);
  $effect(() => {
    if (over || view.state === 'cancelled') ended = true;
  });
  // The event may come over the socket; if the room closes before it, the interview is asked.
  let asked = false;
  $effect(() => {
    if (view.state === 'cancelled' || !over) return;
    // Only a practice ends with a report.
    if (view.kind === 'live') return;
    if (view.report_ready) return go(`/reports/${id}`, { replace: true });
    if (asked) return;
    asked = true;
    announce(t.room.making);
    void reportReady(id, stillHere).then((ready) => {
      if (ready && stillHere()) go(`/reports/${id}`, { replace: true });
    });
  });

  function toReport(): void {
    if (view.kind === 'practice') go(`/reports/${id}`);
  }
  function toAnswer(): void {
    document.querySelector<HTMLElement>('textarea[name="answer"]')?.focus();
  }
</script>

<svelte:window
  onbeforeunload={(event) => isUnread(room.listening.phase, room.link) && event.preventDefault()}
/>

{#if practises}
  <Lazy load={() => import('../practice/PracticeRoom.svelte')}>
    {#snippet children(PracticeRoom)}<PracticeRoom {room} {title} {over} />{/snippet}
  </Lazy>
{:else}
  <div class="stack wide" data-room>
    {#if entered || !outside}
      <PageHead title={heading} modest>
        {#if view.kind === 'live' && !ended}<RoomFacts {room} />{/if}
      </PageHead>
    {/if}
    {#if entered && room.link.state !== 'ended' && !over}<Banner {room} />{/if}
    {#if entered && view.kind === 'live' && room.link.state !== 'ended' && !ended}
      <Lazy load={() => import('../call/CallEntry.svelte')}>
        {#snippet children(CallEntry)}<CallEntry {room} />{/snippet}
      </Lazy>
    {/if}

    {#if !entered && outside}
      {@const interview = outside}
      <Lazy load={() => import('../rating/Overview.svelte')}>
        {#snippet children(Overview)}<Overview {interview} onchange={checkMembership} />{/snippet}
      </Lazy>
    {:else if trouble}
      <Notice kind="warn" text={trouble}>
        <button class="button" type="button" onclick={checkMembership}>{t.retry}</button>
        <a class="button" href="/">{t.missing.home}</a>
      </Notice>
    {:else if room.link.state === 'ended' && room.link.why !== 'finished'}
      <Notice kind="warn" text={t.link[room.link.why]}>
        {#if room.link.why === 'session_ended'}
          <a class="button" href="/signin?next=/rooms/{id}">{t.nav.signIn}</a>
        {:else}
          <a class="button" href="/">{t.missing.home}</a>
        {/if}
      </Notice>
    {:else if view.kind === 'live' && (ended || over || view.state === 'cancelled')}
      <Lazy load={() => import('../visit/After.svelte')}>
        {#snippet children(After)}<After {id} {room} />{/snippet}
      </Lazy>
    {:else if view.state === 'cancelled'}
      <Notice text={t.room.cancelled}><a class="button" href="/">{t.missing.home}</a></Notice>
    {:else if over}
      <section class="card stack centre" aria-labelledby="making">
        <h2 id="making">{t.room.making}</h2>
        <p class="soft">{t.room.makingAbout}</p>
        <p><a class="button" href="/reports/{id}">{t.room.toReport}</a></p>
      </section>
    {:else if view.state === 'live' && view.asks}
      <Lazy load={loadConsole}>
        {#snippet children(Console)}<Console {room} />{/snippet}
      </Lazy>
    {:else if view.state === 'live' && view.watches}
      <Lazy load={() => import('../rating/Observing.svelte')}>
        {#snippet children(Observing)}<Observing {room} />{/snippet}
      </Lazy>
    {:else if view.state === 'live' && view.kind === 'live'}
      <Lazy load={loadDuring}>
        {#snippet children(During)}<During {id} {room} bind:declined />{/snippet}
      </Lazy>
    {:else if view.members.length === 0}
      <p class="soft" role="status">{t.link.connecting}</p>
    {:else if view.asks || view.watches}
      <Lazy load={() => import('../visit/Panel.svelte')}>
        {#snippet children(Panel)}<Panel {id} {room} here={room.here} />{/snippet}
      </Lazy>
    {:else}
      <Lazy load={() => import('../visit/Welcome.svelte')}>
        {#snippet children(Welcome)}<Welcome {id} {room} here={room.here} bind:declined />{/snippet}
      </Lazy>
    {/if}
  </div>
{/if}

<style>
  .centre {
    align-items: center;
    padding-block: var(--s7);
    text-align: center;
  }
</style>
