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
  import Lazy from '../ui/Lazy.svelte';
  import Banner from '../room/Banner.svelte';
  import { watchReopening } from '../realtime/room/reopening.ts';
  import { reportReady } from '../room/report.ts';
  import { Room } from '../room/room.svelte.ts';
  import { decides } from '../lib/roles.ts';
  import { visitApi } from '../interview/api/visit.ts';
  import { go, queryParam } from '../router.svelte.ts';
  import { checkFactor, session } from '../session.svelte.ts';
  import { isUnread } from '../speech/unread.ts';
  import { t } from '#messages';

  let { id, onreopened }: { id: string; onreopened: () => void } = $props();
  const room = new Room(untrack(() => id));

  let view = $derived(room.view);
  let title = $derived(view.title || t.room.fallbackTitle);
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
      const own = [session.me?.id, ...(session.me?.applicant_ids ?? [])];
      const part = found.members.find((one) => own.includes(one.person_id))?.part;
      if (!part || (part === 'observer' && found.state === 'finished')) outside = found;
      else entered = true;
    } catch (error) {
      const isAbsent = error instanceof ApiError && error.status === 404;
      outside = null;
      trouble = isAbsent ? t.link.not_found : saying(error);
    }
  }
  $effect(() => (entered ? untrack(() => room.open()) : undefined));
  $effect(() => {
    if (room.link.state === 'ended' && room.link.why === 'session_ended') void checkFactor();
  });

  let stillHere: () => boolean = () => false;
  onMount(() => {
    let alive = true;
    stillHere = () => alive;
    if (!entered) void checkMembership();
    return () => (alive = false);
  });
  $effect(() => {
    if (!practises) return;
    return register([
      { id: 'answer', label: t.keys.answer, keys: ['a'], run: toAnswer },
      {
        id: 'submit',
        label: t.keys.submit,
        keys: [t.keyNames.control, t.keyNames.enter],
        shownOnly: true,
        run: toAnswer,
      },
      { id: 'report', label: t.keys.report, keys: ['g', 'r'], run: toReport },
    ]);
  });
  // A live room opens once its events are replayed, so that it shows no old question.
  // It stays open through the end, to save what was being written.
  let opened = $state(false);
  let ended = $state(false);
  $effect(() => {
    if (over || view.state === 'cancelled') ended = true;
    else if (!ended && view.kind === 'live' && view.seq >= view.last_seq) opened = true;
  });
  $effect(() => {
    if (!ended || view.kind !== 'live' || view.state === 'cancelled') return;
    if (!over || room.reopened) untrack(onreopened);
  });
  let isClosed = $derived(view.kind === 'live' && over && room.link.state === 'ended');
  $effect(() => (isClosed ? watchReopening(room.id, () => (room.reopened = true)) : undefined));
  let expelled = $derived(room.link.state === 'ended' && room.link.why !== 'finished');
  let meets = $derived(
    opened && !expelled && (!ended || (view.asks && view.state !== 'cancelled')),
  );
  // An interviewer holds a phone or on-site round on one page, unless they ask for its room.
  let interviews = $derived(view.kind === 'live' && view.asks);
  let isOffline = $state<boolean | null>(null);
  $effect(() => {
    if (!interviews) return;
    // The room serves every format, and reports a failure itself.
    visitApi.guide(room.id).then(
      ({ format }) => (isOffline = format !== 'video'),
      () => (isOffline = false),
    );
  });
  let wantsPage = $derived(
    interviews && !expelled && (opened || view.state !== 'cancelled') && queryParam('view') !== 'room',
  );
  let returnTo = $state<string | null>(null);
  // A practice that shows an unsent draft stays open after its end.
  let held = $state(false);
  // The event may come over the socket; if the room closes before it, the interview is asked.
  let asked = false;
  $effect(() => {
    if (view.state === 'cancelled' || !over || held) return;
    // Only a practice ends with a report.
    if (view.kind === 'live') return;
    if (returnTo) return go(returnTo, { replace: true });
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
  <Lazy load={() => import('../practice/room/PracticeRoom.svelte')}>
    {#snippet children(PracticeRoom)}
      <PracticeRoom {room} {title} {over} onreturn={(url, holds) => ([returnTo, held] = [url, holds])} />
    {/snippet}
  </Lazy>
{:else if wantsPage && isOffline === null}
  <p class="soft" role="status">{t.link.connecting}</p>
{:else if wantsPage && isOffline}
  <Lazy load={() => import('../app/pages/Round.svelte')}>
    {#snippet children(Round)}<Round {room} />{/snippet}
  </Lazy>
{:else if meets && (view.asks || view.watches)}
  <Lazy load={() => import('../interview/live/StaffRoom.svelte')}>
    {#snippet children(StaffRoom)}<StaffRoom {room} />{/snippet}
  </Lazy>
{:else if meets}
  <Lazy load={() => import('../interview/live/CandidateRoom.svelte')}>
    {#snippet children(CandidateRoom)}<CandidateRoom {room} />{/snippet}
  </Lazy>
{:else}
  <div class={['stack wide', { closing: ended && view.kind === 'live' }]}>
    {#if entered || !outside}<PageHead {title} modest />{/if}
    {#if entered && room.link.state !== 'ended' && !over}<Banner {room} />{/if}

    {#if !entered && outside}
      {const interview = $derived(outside)}
      <Lazy load={() => import('../interview/rating/Overview.svelte')}>
        {#snippet children(Overview)}<Overview {interview} onchange={checkMembership} />{/snippet}
      </Lazy>
    {:else if trouble}
      <Notice kind="warn" text={trouble}>
        <button class="button" type="button" onclick={checkMembership}>{t.retry}</button>
        <a class="button" href="/">{t.missing.home}</a>
      </Notice>
    {:else if room.link.state === 'ended' && room.link.why !== 'finished'}
      {const isDeleted = $derived(room.link.why === 'removed' && view.kind === 'practice')}
      <Notice kind="warn" text={t.link[isDeleted ? 'deleted' : room.link.why]}>
        {#if room.link.why === 'session_ended'}
          <a class="button" href="/signin?next=/rooms/{id}">{t.nav.signIn}</a>
        {:else}
          <a class="button" href="/">{t.missing.home}</a>
        {/if}
      </Notice>
    {:else if view.kind === 'live' && (ended || over || view.state === 'cancelled')}
      <Lazy quiet load={() => import('../realtime/pad/UnsavedCode.svelte')}>
        {#snippet children(UnsavedCode)}<UnsavedCode interviewId={id} isOver />{/snippet}
      </Lazy>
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
    {:else}
      <p class="soft" role="status">{t.link.connecting}</p>
    {/if}
  </div>
{/if}

<style>
  .closing {
    max-width: 40rem;
    margin-inline: auto;
  }
  .centre {
    align-items: center;
    padding-block: var(--s7);
    text-align: center;
  }
</style>
