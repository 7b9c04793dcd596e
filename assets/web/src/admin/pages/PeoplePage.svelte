<!-- For admins: the accounts. It lists staff at first, and a search covers everyone. -->
<script lang="ts">
  import Plus from '@lucide/svelte/icons/plus';
  import { onMount, tick, untrack } from 'svelte';
  import { api } from '../../shared/api/admin.ts';
  import type { Person } from '../../api/types.ts';
  import { showsHiring } from '../../lib/roles.ts';
  import GettingStarted from '../operation/GettingStarted.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import ServerNotices from '../../parts/ServerNotices.svelte';
  import PeopleDialogs, { type Dialog } from '../people/PeopleDialogs.svelte';
  import PasswordRequests from '../people/PasswordRequests.svelte';
  import DuplicateAccounts from '../people/DuplicateAccounts.svelte';
  import FormerIssuers from '../people/FormerIssuers.svelte';
  import GroupsWithoutCoach from '../people/GroupsWithoutCoach.svelte';
  import PeopleTable from '../people/PeopleTable.svelte';
  import type { Pair } from '../people/pairs.ts';
  import ReconnectDialog from '../people/ReconnectDialog.svelte';
  import SharedAccounts from '../people/SharedAccounts.svelte';
  import SignInRules from '../people/SignInRules.svelte';
  import { signInApi, type SignInPolicy } from '../api/signIn.ts';
  import { saying } from '../../api/client.ts';
  import { toast } from '../../ui/toast.svelte.ts';
  import { queryParam, setQueryParam } from '../../router.svelte.ts';
  import { session } from '../../session.svelte.ts';
  import { http } from '../../lib/api/http.ts';
  import Notice from '../../parts/Notice.svelte';
  import { refreshToday, today, watchToday } from '../../shared/today/today.svelte.ts';
  import {
    admin,
    duplicatesText,
    peopleText,
    reconnectText,
    searchText,
    signInRulesText,
  } from '#messages';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { PagedList } from '../../ui/pagedList.svelte.ts';
  import SearchField from '../../ui/SearchField.svelte';
  import Segmented from '../../ui/Segmented.svelte';
  import ShowMore from '../../ui/ShowMore.svelte';

  const s = admin.people;
  const GROUPS = ['staff', 'candidates', 'everyone'] as const;
  const FILTERS = { staff: { staff: true }, candidates: { staff: false }, everyone: {} };
  const isForPractice = !showsHiring(session.me);
  const labels = isForPractice ? { ...s.groups, candidates: peopleText.members } : s.groups;
  const options = GROUPS.map((value) => ({ value, label: labels[value] }));
  const emptyText = isForPractice ? peopleText.noMembers : s.noCandidates;
  let welcome = $derived(queryParam('welcome') !== null);

  // They follow the address, because the command palette links here while the page is open.
  let search = $derived(queryParam('q') ?? '');
  let typed = $derived(queryParam('q') ?? '');
  let chosen = $derived(GROUPS.find((one) => one === queryParam('show')));
  let group = $derived(chosen ?? (search || isForPractice ? 'everyone' : 'staff'));
  let people = $derived.by(() => {
    const filter = { ...FILTERS[group], ...(search && { q: search }) };
    return untrack(() => new PagedList((cursor) => api.people(cursor, filter)));
  });
  // A person who was added here appears again in a later page.
  let rows = $derived([...new Map(people.value?.items.map((one) => [one.id, one])).values()]);
  let greets = $derived(welcome && !search && !chosen && rows.length <= 1);
  let dialog = $state.raw<Dialog | null>(null);
  let policy = $state.raw<SignInPolicy | null>(null);
  let searchField = $state<SearchField>();

  const setup = new Resource(() => http.get('/setup'));
  const pairs = new PagedList<Pair>((cursor) =>
    http.get('/admin/duplicates', { query: { ...(cursor && { cursor }) } }),
  );
  let showsResolved = $state(false);
  let isReconnecting = $state(false);
  let actions = $derived.by(() => {
    const all: Action[] = [];
    if (pairs.value?.items.some((pair) => pair.is_resolved)) {
      const label = showsResolved ? duplicatesText.hideResolved : duplicatesText.showResolved;
      all.push({ label, run: () => (showsResolved = !showsResolved) });
    }
    if (setup.value?.has_directory) {
      all.push({ label: reconnectText.title, run: () => (isReconnecting = true) });
    }
    return all;
  });

  onMount(watchToday);
  onMount(refreshToday);

  function reloadTasks(): Promise<unknown> {
    return Promise.all([pairs.load(), refreshToday()]);
  }
  // A finished task takes its buttons, and so the focus, with it.
  async function ontaskdone(): Promise<void> {
    await Promise.all([people.load(), reloadTasks()]);
    await tick();
    if (document.activeElement === document.body) searchField?.focus();
  }

  function choose(wanted: typeof chosen): void {
    chosen = wanted;
    setQueryParam('show', wanted ?? null);
  }
  function onsearch(text: string): void {
    if (text && !search) choose(undefined);
    search = text;
    setQueryParam('q', text || null);
  }
  async function openRules(): Promise<void> {
    try {
      policy = await signInApi.policy();
    } catch (error) {
      toast.fail(saying(error));
    }
  }
  function onadd(): void {
    const role = isForPractice || group === 'candidates' ? 'candidate' : 'interviewer';
    dialog = { kind: 'add', role };
  }
  function replace(person: Person): void {
    people.update((all) => all.map((one) => (one.id === person.id ? person : one)));
  }
  function onchange(person: Person): void {
    const listed = rows.find(({ id }) => id === person.id);
    if (!listed) return people.update((all) => [person, ...all]);

    // The response to a change lacks the sign-in methods and coaching, so the row is read again.
    const { sign_in_methods = [], is_coach = false } = listed;
    replace({ sign_in_methods, is_coach, ...person });
    void http.get('/people/{id}', { path: { id: person.id } }).then(replace, () => people.load());
    void reloadTasks();
  }
  function onerase(person: Person): void {
    people.update((all) => all.filter(({ id }) => id !== person.id));
    void reloadTasks();
    searchField?.focus();
  }
</script>

<div class="stack">
  <PageHead title={s.title}>
    {#if !greets}<Button onclick={openRules}>{signInRulesText.title}</Button>{/if}
    {#if !greets}<Button variant="primary" onclick={onadd}><Plus />{s.add}</Button>{/if}
    {#if actions.length > 0}<ActionMenu framed name={reconnectText.menu} {actions} />{/if}
  </PageHead>
  {#key today.missingEntries}<ServerNotices />{/key}
  {#if today.missingEntries > 0}
    <Notice kind="warn" text={reconnectText.missing({ n: today.missingEntries })}>
      <Button onclick={() => (isReconnecting = true)}>{reconnectText.title}</Button>
    </Notice>
  {/if}
  <SharedAccounts onchange={ontaskdone} />
  <FormerIssuers reload={reloadTasks} onmove={() => void ontaskdone()} />
  <DuplicateAccounts {pairs} {showsResolved} onchange={ontaskdone} />
  <PasswordRequests onopen={(opened) => (dialog = opened)} ondone={() => searchField?.focus()} />
  <GroupsWithoutCoach onchange={ontaskdone} />
  {#if greets}
    <GettingStarted {onadd} />
  {:else}
    <div class="row" role="search">
      <SearchField
        bind:this={searchField}
        label={searchText.people}
        bind:value={typed}
        {onsearch}
      />
      <Segmented label={s.group} {options} bind:value={() => group, choose} />
      <p class="small soft" role="status">
        {#if search && people.value}
          {(people.value.next ? searchText.morePeople : searchText.count)({ n: rows.length })}
        {/if}
      </p>
    </div>
    <Loaded resource={people}>
      {#if rows.length > 0}
        <PeopleTable {rows} {onchange} onopen={(opened) => (dialog = opened)} />
        <ShowMore list={people} />
      {:else}
        <p class="soft">{search ? s.noMatch : emptyText}</p>
      {/if}
    </Loaded>
  {/if}
</div>

{#if policy}<SignInRules stored={policy} onclose={() => (policy = null)} />{/if}
{#if isReconnecting}
  <ReconnectDialog onchange={ontaskdone} onclose={() => (isReconnecting = false)} />
{/if}
<PeopleDialogs bind:dialog {onchange} {onerase} onrelease={() => void people.load()} />
