<!-- The sections of the Today page. The first row has the page's primary action. -->
<script lang="ts">
  import CalendarClock from '@lucide/svelte/icons/calendar-clock';
  import Mail from '@lucide/svelte/icons/mail';
  import ShieldAlert from '@lucide/svelte/icons/shield-alert';
  import UserPlus from '@lucide/svelte/icons/user-plus';
  import Users from '@lucide/svelte/icons/users';
  import { tick } from 'svelte';
  import type { InterviewTask, TodayInterview, WaitingGroup } from '../../shared/api/today.ts';
  import { list } from '../../formats.ts';
  import { lookUp } from '../../lib/names.ts';
  import { confirmDateText, restorePausedText, retentionText, todayText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import AccountTasks from './AccountTasks.svelte';
  import AlertRow from './AlertRow.svelte';
  import type { TaskDialog } from './dialogs.ts';
  import HireRow from './HireRow.svelte';
  import InterviewRow from './InterviewRow.svelte';
  import MentionRow from './MentionRow.svelte';
  import OfferRow from './OfferRow.svelte';
  import { sectionsOf } from './sections.ts';
  import { snoozeKey } from '../../shared/today/snooze.ts';
  import TaskDialogs from './TaskDialogs.svelte';
  import TaskRow from './TaskRow.svelte';
  import { refreshToday, today } from '../../shared/today/today.svelte.ts';

  let root = $state<HTMLElement>();
  let dialog = $state.raw<TaskDialog | null>(null);
  let { soon, understaffed, groups, finished, later } = $derived(sectionsOf(today, today.now));
  let candidateTasks = $derived(
    [today.offers, today.mentions, today.closings, groups, today.notTold, today.hires].flat(),
  );
  let first = $derived(
    soon[0] ??
      today.system[0] ??
      today.certificate ??
      today.alerts[0] ??
      understaffed[0] ??
      (today.accountTaskCount > 0 ? 'accounts' : undefined) ??
      (today.retentionDue === null ? undefined : 'retention') ??
      candidateTasks[0] ??
      finished[0],
  );

  // A finished task takes its button, and so the focus, with it.
  async function keepFocus(): Promise<void> {
    await tick();
    if (document.activeElement === document.body) root?.focus({ preventScroll: true });
  }
  const onchange = (): Promise<void> => refreshToday().then(keepFocus);
  function onopen(opened: TaskDialog): void {
    dialog = opened;
  }
  function onclose(): void {
    dialog = null;
    void onchange();
  }
  function setSnoozed(keys: readonly string[]): Promise<void> {
    today.setSnoozed(keys);
    return keepFocus();
  }
  function snooze(task: InterviewTask | WaitingGroup): void {
    const before = today.snoozed;
    void setSnoozed([...before, snoozeKey(task)]);
    toast.show(s.snoozed, () => setSnoozed(before));
  }
</script>

{#snippet interviews(title: string, items: TodayInterview[])}
  {#if items.length > 0}
    <section aria-label={title}>
      <h2>{title}</h2>
      <ul>
        {#each items as interview (interview.interview_id)}
          {const task = $derived({ kind: 'interview' as const, interview, people: [] })}
          <InterviewRow {task} primary={interview === first} {onopen} />
        {/each}
      </ul>
    </section>
  {/if}
{/snippet}

<div bind:this={root} class="list" tabindex="-1" data-tasks={today.count}>
  {@render interviews(s.sections.soon, soon)}
  {#if today.certificate !== null || today.system.length + today.alerts.length + understaffed.length > 0}
    <section aria-label={s.sections.urgent}>
      <h2>{s.sections.urgent}</h2>
      <ul>
        {#each today.system as task, n (n)}
          {const isClock = $derived(task.id === 'expiry.paused')}
          {const isRestore = $derived(task.id === 'restore.paused')}
          {const isBackup = $derived(/^(backup|offsite|restore)\./.test(task.id))}
          <TaskRow
            kind="system"
            icon={ShieldAlert}
            title={isClock
              ? confirmDateText.paused
              : isRestore
                ? restorePausedText.what
                : task.what}
            facts={[isClock ? confirmDateText.task : isRestore ? restorePausedText.fix : task.fix]}
            action={isBackup
              ? { label: s.toBackups, href: '/backups' }
              : { label: s.toSystemStatus, href: '/operation' }}
            urgent
            primary={task === first}
          >
            {#if task.command && !isRestore && !isClock}
              <code class="small">{task.command}</code>
            {/if}
          </TaskRow>
        {/each}
        {#if today.certificate}
          <TaskRow
            kind="certificate"
            icon={ShieldAlert}
            title={today.certificate.what}
            facts={[today.certificate.fix]}
            action={{ label: s.toSystemStatus, href: '/operation' }}
            urgent
            primary={today.certificate === first}
          />
        {/if}
        {#each today.alerts as alert (alert.id)}
          <AlertRow {alert} primary={alert === first} {onopen} {onchange} />
        {/each}
        {#each understaffed as task (snoozeKey(task))}
          <InterviewRow {task} primary={task === first} {onopen} />
        {/each}
      </ul>
    </section>
  {/if}
  {#if today.accountTaskCount > 0}
    <section aria-label={s.accounts}>
      <h2>{s.accounts}</h2>
      <AccountTasks isFirst={first === 'accounts'} />
    </section>
  {/if}
  {#if candidateTasks.length > 0 || today.choosesRetention || today.retentionDue !== null}
    <section aria-label={s.sections.candidates}>
      <h2>{s.sections.candidates}</h2>
      <ul>
        {#if today.retentionDue !== null}
          <TaskRow
            kind="retention"
            icon={CalendarClock}
            title={retentionText.waiting.title}
            facts={[retentionText.waiting.count({ n: today.retentionDue })]}
            action={{ label: retentionText.waiting.action, href: '/privacy' }}
            primary={first === 'retention'}
          />
        {/if}
        {#each today.offers as offer (offer.position_id + offer.person_id)}
          <OfferRow {offer} primary={offer === first} {onopen} />
        {/each}
        {#each today.mentions as mention, n (n)}
          <MentionRow {mention} primary={mention === first} ondismissed={keepFocus} />
        {/each}
        {#each today.closings as closing (closing.position_id)}
          <TaskRow
            kind="closing"
            icon={Users}
            title={s.closing({ n: closing.count })}
            subject={closing.title}
            facts={[closing.title]}
            action={{
              label: s.tellCandidates,
              href: `/positions/${closing.position_id}?view=close`,
            }}
            since={closing.closed_at}
            primary={closing === first}
          />
        {/each}
        {#each groups as group (group.position_id + group.stage)}
          {const { stage, names, count } = $derived(group)}
          {const others = $derived(names.length > 0 && count > names.length ? [s.others] : [])}
          {const view = $derived(stage === 'new' ? '/review' : `?stage=${stage}`)}
          <TaskRow
            kind={stage}
            icon={stage === 'new' ? UserPlus : Users}
            title={(lookUp(s.stages, stage) ?? s.stages.other)({ n: count, hasMore: group.more })}
            subject={group.title}
            facts={[group.title, list([...names, ...others])]}
            action={{
              label: lookUp(s.stageActions, stage) ?? s.review,
              href: `/positions/${group.position_id}${view}`,
            }}
            since={group.since}
            primary={group === first}
            onsnooze={() => snooze(group)}
          />
        {/each}
        {#each today.notTold as task (task.position_id)}
          <TaskRow
            kind="not_told"
            icon={Mail}
            title={s.notTold({ n: task.count })}
            href="/positions/{task.position_id}?not_told=true"
            subject={task.title}
            facts={[task.title]}
            action={{
              label: s.writeEmail,
              run: () => onopen({ kind: 'not_told', positionId: task.position_id }),
            }}
            primary={task === first}
          />
        {/each}
        {#each today.hires as hire (hire.position_id + hire.person_id)}
          <HireRow {hire} primary={hire === first} {onopen} />
        {/each}
        {#if today.choosesRetention}
          <TaskRow
            kind="retention"
            icon={CalendarClock}
            title={retentionText.task.title}
            facts={[retentionText.task.about]}
            action={{ label: retentionText.task.action, href: '/privacy' }}
            primary={first === undefined}
          />
        {/if}
      </ul>
    </section>
  {/if}
  {#if finished.length > 0}
    <section aria-label={s.sections.interviews}>
      <h2>{s.sections.interviews}</h2>
      <ul>
        {#each finished as task (snoozeKey(task))}
          <InterviewRow
            {task}
            primary={task === first}
            onsnooze={() => snooze(task)}
            {onopen}
            onchange={keepFocus}
          />
        {/each}
      </ul>
    </section>
  {/if}
  {@render interviews(s.sections.upcoming, later)}
  {#if today.all?.more || today.snoozedCount > 0}
    <div class="row">
      {#if today.all?.more && today.canShowMore}
        <Button onclick={() => today.showMore().then(keepFocus)}>{s.more}</Button>
      {:else if today.all?.more}
        <p class="small soft">{s.evenMore}</p>
      {/if}
      {#if today.snoozedCount > 0}
        <Button variant="quiet" onclick={() => setSnoozed([])}>
          {s.unsnooze({ n: today.snoozedCount })}
        </Button>
      {/if}
    </div>
  {/if}
</div>

{#if dialog}
  <TaskDialogs first={dialog} {onclose} />
{/if}

<style>
  .list {
    display: flex;
    flex-direction: column;
    gap: var(--s5);
    outline: none;
  }
  h2 {
    margin-block-end: var(--s2);
    color: var(--ink-soft);
    font-size: var(--small);
    font-weight: 560;
  }
</style>
