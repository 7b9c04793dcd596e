<!-- A group as its coach sees it: the table, the next step, and the review beside them. -->
<script lang="ts">
  import Users from '@lucide/svelte/icons/users';
  import { untrack } from 'svelte';
  import { assignmentText, classListText, groupText, termText as s } from '#messages';
  import { saying } from '../../../api/client.ts';
  import Notice from '../../../parts/Notice.svelte';
  import { go } from '../../../router.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Confirm from '../../../ui/Confirm.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Lazy from '../../../ui/Lazy.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import SearchField from '../../../ui/SearchField.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { onChange } from '../../questions/onChange.svelte.ts';
  import { type Group, type TableRow } from '../api.ts';
  import ExportDialog from '../group/ExportDialog.svelte';
  import EndedLinksNotice from '../group/EndedLinksNotice.svelte';
  import GroupHead from '../group/GroupHead.svelte';
  import JoinLinkDialog from '../group/JoinLinkDialog.svelte';
  import { joiningApi } from '../joining/api.ts';
  import AttachDialog from '../joining/AttachDialog.svelte';
  import ListCheckNotice from '../joining/ListCheckNotice.svelte';
  import { additions } from '../joining/changes.svelte.ts';
  import CorrectDialog from '../joining/CorrectDialog.svelte';
  import { keepFresh } from '../refresh.ts';
  import ReviewLayout from '../review/ReviewLayout.svelte';
  import { UnsavedComments } from '../review/unsaved.svelte.ts';
  import ExtendDialog from './ExtendDialog.svelte';
  import { copyAddresses, type ListDialog, personActions } from './personActions.ts';
  import { phone, Term } from './term.svelte.ts';
  import TermTable from './TermTable.svelte';

  let { group, reload }: { group: Group; reload: () => Promise<void> } = $props();
  // A shorter list fits on one screen.
  const SEARCH_FROM_ROWS = 13;
  const id = untrack(() => group.id);
  const term = new Term(id);
  const invitations = new Resource(() => joiningApi.invitations(id));

  let dialog = $state<'link' | 'people' | 'assignment' | 'export' | null>(null);
  let extending = $state.raw<TableRow | null>(null);
  let listing = $state.raw<{ dialog: ListDialog; row: TableRow } | null>(null);
  let busy = $state(false);
  let search = $state(term.search);
  let isSearchable = $state(!!term.search);

  let unsaved = $derived(new UnsavedComments(term.assignment));
  let isActive = $derived(!group.archived_at);
  let isEmpty = $derived(term.rows.length === 0 && !term.search && !group.members);
  let needsAssignment = $derived(!!term.list.value && !!group.members && term.columns.length === 0);
  let drafts = $derived(term.columns.reduce((sum, column) => sum + column.drafts, 0));
  let invited = $derived(invitations.value?.items.filter((one) => !one.joined_unconfirmed) ?? []);
  // A search or a further page can hide the listed rows.
  let hasListed = $derived(
    term.rows.some((row) => row.listed) || !!term.search || !!term.list.value?.next,
  );

  const load = (): Promise<unknown> => Promise.all([term.list.load(), invitations.load()]);
  const onchanged = (): Promise<unknown> => Promise.all([reload(), load()]);
  const onclose = (): void => void (dialog = null);
  const onshare = (): void => void (dialog = 'link');
  const onexport = (): void => void (dialog = 'export');
  const onadd = (): void => void (dialog = 'people');

  let actions = $derived([
    ...(phone.current ? [{ label: s.export, run: onexport }] : []),
    ...(phone.current && isActive ? [{ label: groupText.addPeople, run: onadd }] : []),
    ...(isActive ? [{ label: groupText.link, run: onshare }] : []),
    ...(invited.length > 0 ? [{ label: s.copyInvited, run: () => copyAddresses(invited) }] : []),
  ]);

  keepFresh(load);
  onChange(
    () => additions.count,
    () => void onchanged(),
  );
  onChange(
    () => term.search,
    () => {
      if (search.trim() !== term.search) search = term.search;
      void term.list.load();
    },
  );
  $effect(() => {
    if (term.rows.length >= SEARCH_FROM_ROWS) isSearchable = true;
  });

  async function review(): Promise<void> {
    busy = true;
    try {
      const first = await term.nextToReview();
      if (first) term.open(first);
      else await onchanged();
    } catch (error) {
      toast.fail(saying(error));
    }
    busy = false;
  }

  async function unlist({ row_id }: TableRow): Promise<void> {
    await joiningApi.removeRow(id, row_id);
    await onchanged();
  }
</script>

{#snippet share()}
  {#if isActive}<Button variant="primary" onclick={onshare}>{groupText.share}</Button>{/if}
{/snippet}

<ReviewLayout fills queue={term} title={term.column?.title ?? ''} {group} {unsaved} {onchanged}>
  <GroupHead {group} {actions} {drafts} {onchanged}>
    {#if !term.opened && !isEmpty && !phone.current}
      <Button variant="quiet" onclick={onexport}>{s.export}</Button>
    {/if}
    {#if !term.opened && isActive}
      {#if !phone.current}<Button onclick={onadd}>{groupText.addPeople}</Button>{/if}
      <Button
        variant={needsAssignment ? 'primary' : 'plain'}
        onclick={() => (dialog = 'assignment')}
      >
        {assignmentText.add}
      </Button>
      {#if group.to_review}
        <Button variant="primary" {busy} onclick={review}>
          {s.review({ count: group.to_review })}
        </Button>
      {:else if !group.members && !isEmpty}
        {@render share()}
      {/if}
    {/if}
  </GroupHead>
  {#if group.ended_links && !term.opened}
    <EndedLinksNotice
      groupId={id}
      invitations={group.ended_links.invitations}
      {onchanged}
      {onshare}
    />
  {/if}
  {#if !term.opened}<ListCheckNotice {group} {onchanged} />{/if}
  <Loaded resource={term.list}>
    {#if invitations.problem && !term.list.problem}<Notice
        kind="bad"
        text={invitations.problem}
      />{/if}
    {#if needsAssignment && isActive}<p class="soft">{s.noAssignments}</p>{/if}
    {#if isSearchable}
      <SearchField
        label={groupText.findMember}
        bind:value={search}
        onsearch={(text) => term.find(text)}
      />
    {/if}
    {#if !isEmpty || term.columns.length > 0}
      <TermTable
        {term}
        invitations={invitations.value}
        canDecide={isActive}
        actions={(row) =>
          personActions(row, {
            group,
            onchanged,
            onextend: term.columns.length > 0 ? () => (extending = row) : null,
            onlist: (dialog) => (listing = { dialog, row }),
            hasListed,
          })}
      />
    {/if}
    {#if isEmpty}
      <EmptyState
        icon={Users}
        title={groupText.noMembers}
        text={groupText.noMembersAbout}
        children={share}
      />
    {:else if term.rows.length === 0}
      <p class="soft" role="status">{groupText.noMatch}</p>
    {/if}
  </Loaded>
</ReviewLayout>
{#if dialog === 'link'}
  <JoinLinkDialog {group} {onchanged} {onclose} />
{:else if dialog === 'people'}
  <Lazy quiet load={() => import('../joining/AddPeople.svelte')}>
    {#snippet children(AddPeople)}
      <AddPeople groupId={id} {onclose} />
    {/snippet}
  </Lazy>
{:else if dialog === 'assignment'}
  <Lazy quiet load={() => import('../editor/AssignmentDialog.svelte')}>
    {#snippet children(AssignmentDialog)}
      <AssignmentDialog
        groupId={id}
        onsaved={(saved) => go(`/assignments/${saved.id}`)}
        {onclose}
      />
    {/snippet}
  </Lazy>
{:else if dialog === 'export'}
  <ExportDialog {group} {onclose} />
{:else if listing}
  {const { row } = $derived(listing)}
  {const onclose = $derived(() => (listing = null))}
  {#if listing.dialog === 'correct'}
    {const sendsMail = $derived(!!invitations.value?.sends_mail)}
    <CorrectDialog groupId={id} {row} {sendsMail} {onchanged} {onclose} />
  {:else if listing.dialog === 'attach'}
    <AttachDialog groupId={id} {row} {onchanged} {onclose} />
  {:else}
    <Confirm
      danger
      title={s.removeNamed({ name: row.display_name })}
      text={classListText.removeAbout}
      action={s.uninvite}
      run={() => unlist(row)}
      {onclose}
    />
  {/if}
{:else if extending}
  <ExtendDialog {term} row={extending} onclose={() => (extending = null)} />
{/if}
