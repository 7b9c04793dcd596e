<!-- An assignment's roster, with the review beside it, or in a narrow window instead of it. -->
<script lang="ts">
  import Bell from '@lucide/svelte/icons/bell';
  import Users from '@lucide/svelte/icons/users';
  import { tick, untrack } from 'svelte';
  import { onChange } from '../../questions/onChange.svelte.ts';
  import Button from '../../../ui/Button.svelte';
  import Confirm from '../../../ui/Confirm.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import Select from '../../../ui/Select.svelte';
  import TabPanel from '../../../ui/TabPanel.svelte';
  import { toast } from '../../../ui/toast.svelte.ts';
  import { type Assignment, type Group, groupsApi } from '../api.ts';
  import JoinLinkDialog from '../group/JoinLinkDialog.svelte';
  import { keepFresh } from '../refresh.ts';
  import ReviewPanel from '../review/ReviewPanel.svelte';
  import { assignmentText as s, groupText, panelText } from '#messages';
  import AssignmentHead from './AssignmentHead.svelte';
  import RosterTable from './RosterTable.svelte';
  import { UnsavedComments } from '../review/unsaved.svelte.ts';
  import { Roster, VIEWS } from './roster.svelte.ts';
  import { dateTime } from '../../../formats.ts';

  interface Props {
    assignment: Assignment;
    group: Group;
    reload: () => Promise<void>;
  }
  let { assignment, group, reload }: Props = $props();
  const { id, questions } = untrack(() => assignment);
  const roster = new Roster(id, questions.length);
  const unsaved = new UnsavedComments(id);
  const options = questions.map((text, value) => ({ value, label: `${value + 1}. ${text}` }));
  let dialog = $state<'link' | 'remind' | 'send' | null>(null);
  let { members, handed_in, to_review } = $derived(assignment.counts);
  let counts = $derived({ all: members, to_review, not_handed_in: members - handed_in, handed_in });
  let tabs = $derived(
    VIEWS.map((value) => ({
      value,
      label: s.views[value],
      count: value === 'handed_in' ? undefined : counts[value],
    })),
  );
  let drafts = $derived(roster.list.value?.drafts ?? 0);
  let filter = $derived(JSON.stringify(roster.filter));
  const onchanged = (): Promise<unknown> => Promise.all([reload(), roster.list.load()]);
  const onclose = (): void => void (dialog = null);
  const onshare = (): void => void (dialog = 'link');
  const onsendall = (): void => void (dialog = 'send');

  keepFresh(onchanged);
  onChange(
    () => [filter, unsaved.revision],
    () => void roster.list.load(),
  );
  onChange(() => roster.opened, followPanel);

  function followPanel(): void {
    const row = document.getElementById(`row-${roster.person}`);
    if (!roster.opened) (row ?? document.querySelector('h1'))?.focus();
    else if (row?.offsetParent) row.scrollIntoView({ block: 'nearest' });
  }
  async function remind(): Promise<void> {
    const { sends_email } = await groupsApi.remind(id);
    await reload();
    onclose();
    toast.show(s.reminded({ emails: sends_email }));
    await tick();
    document.querySelector('h1')?.focus({ preventScroll: true });
  }
  async function sendAll(): Promise<void> {
    await unsaved.saveForSending();
    await groupsApi.sendAll(id);
    await onchanged();
    onclose();
    roster.open(null);
    toast.show(s.sentAll);
  }
</script>

<svelte:window onstorage={() => unsaved.read()} />

<div class="assignment" class:split={roster.opened}>
  <div class="stack list">
    <AssignmentHead {assignment} {group} {onshare} {onchanged} />
    {#if members === 0}
      <EmptyState icon={Users} title={groupText.noMembers} text={groupText.noMembersAbout}>
        {#if !group.archived_at}<Button variant="primary" onclick={onshare}>
            {groupText.share}
          </Button>{/if}
      </EmptyState>
    {:else}
      <TabPanel label={s.roster} {tabs} bind:value={() => roster.view, (view) => roster.show(view)}>
        {#if roster.byQuestion}
          <Select
            hideLabel
            name="question"
            label={s.question}
            {options}
            bind:value={() => roster.step, (step) => roster.goTo(step)}
          />
        {/if}
        <Loaded resource={roster.list}><RosterTable {roster} total={counts[roster.view]} /></Loaded>
      </TabPanel>
      {#if !group.archived_at}
        <div class="row apart actions">
          {#if counts.not_handed_in > 0 && assignment.next_reminder_at}
            <p class="small soft">
              {s.reminded({ emails: assignment.sends_email })}
              {s.nextReminder({ time: dateTime(assignment.next_reminder_at) })}
            </p>
          {:else if counts.not_handed_in > 0}
            <Button onclick={() => (dialog = 'remind')}>
              <Bell />{s.remind({ count: counts.not_handed_in })}
            </Button>
          {/if}
          {#if drafts > 0 && !roster.opened}
            <div class="row">
              <span class="soft">{panelText.unsent({ count: drafts })}</span>
              <Button variant="primary" onclick={onsendall}>{s.sendAll}</Button>
            </div>
          {/if}
        </div>
      {/if}
    {/if}
  </div>
  {#if roster.opened}
    {#key roster.opened}
      <ReviewPanel
        interview={roster.opened}
        readonly={!!group.archived_at}
        {questions}
        {roster}
        {unsaved}
        {onchanged}
        {onsendall}
      />
    {/key}
  {/if}
</div>
{#if dialog === 'link'}
  <JoinLinkDialog {group} {onchanged} {onclose} />
{:else if dialog === 'remind'}
  <Confirm
    title={s.remindTitle({ count: counts.not_handed_in })}
    text={s.remindAbout({ emails: assignment.sends_email })}
    action={s.sendReminder}
    run={remind}
    {onclose}
  />
{:else if dialog === 'send'}
  <Confirm title={s.sendAll} text={s.sendAllAbout} action={s.sendAll} run={sendAll} {onclose} />
{/if}

<style>
  .actions:has(:global(button)) {
    position: sticky;
    inset-block-end: var(--bottom-bar);
    margin-block-start: calc(-1 * var(--s3));
    padding-block: var(--s3);
    background: var(--paper);
  }
  @media (max-width: 69.99rem) {
    /* A hidden dialog would block the page. */
    .split .list:not(:has(:global(dialog))) {
      display: none;
    }
  }
  @media screen and (min-width: 70rem) {
    :global(main#main):has(.assignment) {
      max-width: none;
      padding: var(--s5) var(--s6) var(--s7);
    }
    .list {
      max-width: var(--page);
    }
    .split {
      --panel: clamp(26rem, 38vw, 44rem);
      padding-inline-end: var(--panel);
    }
  }
</style>
