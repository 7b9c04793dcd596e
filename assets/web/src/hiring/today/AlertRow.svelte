<!-- An urgent task, with the action that ends it. -->
<script lang="ts">
  import Accessibility from '@lucide/svelte/icons/accessibility';
  import CalendarOff from '@lucide/svelte/icons/calendar-off';
  import CalendarX from '@lucide/svelte/icons/calendar-x';
  import Clock from '@lucide/svelte/icons/clock';
  import MailWarning from '@lucide/svelte/icons/mail-warning';
  import MessageSquare from '@lucide/svelte/icons/message-square';
  import UserMinus from '@lucide/svelte/icons/user-minus';
  import UserPlus from '@lucide/svelte/icons/user-plus';
  import UserX from '@lucide/svelte/icons/user-x';
  import type { Alert } from '../../shared/api/today.ts';
  import UndeliveredDetails from '../mail/UndeliveredDetails.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { decides } from '../../lib/roles.ts';
  import { session } from '../../session.svelte.ts';
  import { todayText as s, undeliveredText } from '#messages';
  import { emailName } from '../../shared/mail/emailName.ts';
  import type { Action } from '../../ui/ActionMenu.svelte';
  import AdjustmentDetails from './AdjustmentDetails.svelte';
  import type { TaskDialog } from './dialogs.ts';
  import { markDone } from './markDone.ts';
  import TaskRow from './TaskRow.svelte';

  interface Props {
    alert: Alert;
    primary: boolean;
    onopen: (dialog: TaskDialog) => void;
    onchange: () => Promise<void>;
  }
  let { alert, primary, onopen, onchange }: Props = $props();
  // The server stops counting here.
  const OTHERS_MAX = 100;
  const ICONS = {
    adjustment: Accessibility,
    bounce: MailWarning,
    changed: MailWarning,
    cancelled: MailWarning,
    no_time: CalendarX,
    withdrawal: UserMinus,
    reapplied: UserPlus,
    calendar: CalendarOff,
    hours: Clock,
    message: MessageSquare,
    unstaffed: UserX,
  };
  let { kind, display_name: name } = $derived(alert);
  let title = $derived.by(() => {
    if (kind === 'calendar' || kind === 'hours') return s.alerts[kind];
    const n = alert.others ?? 0;
    const who = n > 0 ? s.andOthers({ name, n, hasMore: n >= OTHERS_MAX }) : name;
    return s.alerts[kind]({ name: who, count: n + 1 });
  });
  let candidateUrl = $derived(`/positions/${alert.position_id}?candidate=${alert.person_id}`);
  let problem = $state('');
  let busy = $state(false);

  async function finish(): Promise<void> {
    busy = true;
    problem = await markDone(alert, onchange);
    busy = false;
  }
  function bounceAction(): Action | null {
    if (alert.queued) {
      if (alert.is_candidate) return { label: s.openCandidate, href: candidateUrl };
      return { label: undeliveredText.told, run: finish };
    }
    const label = s.checkAddress;
    if (alert.is_candidate && decides(session.me?.role)) {
      return { label, run: () => onopen({ kind: 'address', alert }) };
    }
    const href = `/people?q=${encodeURIComponent(name)}`;
    return session.me?.role === 'admin' ? { label, href } : null;
  }
  let action = $derived(
    {
      adjustment: { label: s.adjustment.mark, run: finish },
      bounce: bounceAction(),
      changed: { label: undeliveredText.told, run: finish },
      cancelled: { label: undeliveredText.told, run: finish },
      no_time: { label: s.offerTimes, run: (): void => onopen({ kind: 'link', alert }) },
      withdrawal: { label: s.openCandidate, href: `${candidateUrl}&view=archived` },
      reapplied: { label: s.openCandidate, href: candidateUrl },
      calendar: { label: s.checkCalendar, href: '/availability' },
      hours: { label: s.setHours, href: '/availability' },
      message: { label: s.reply, href: `/rooms/${alert.interview_id}` },
      unstaffed: { label: s.addInterviewer, href: `/positions/${alert.position_id}?view=settings` },
    }[kind],
  );
  let facts = $derived.by(() => {
    if (kind === 'calendar') return [s.calendarAbout];
    if (kind === 'unstaffed') return [alert.title, alert.round_title];
    if (kind === 'hours') return [s.hoursAbout];
    if (kind === 'reapplied') return [alert.title, s.reappliedAbout];
    const advice = action ? '' : s.askAdmin;
    return [alert.title, alert.event && emailName(alert.event), advice];
  });
</script>

<TaskRow
  {kind}
  icon={ICONS[kind]}
  {title}
  href={alert.is_candidate ? candidateUrl : undefined}
  subject={name}
  {facts}
  {action}
  since={alert.at}
  urgent
  {busy}
  {primary}
  ondismiss={(action && 'run' in action && action.run === finish) || kind === 'unstaffed'
    ? undefined
    : finish}
>
  {#if kind === 'adjustment'}
    <AdjustmentDetails
      {alert}
      onreschedule={(interviewId) => onopen({ kind: 'appointment', interviewId, name })}
    />
  {:else if kind === 'bounce' || kind === 'changed' || kind === 'cancelled'}
    <UndeliveredDetails {alert} />
  {:else if alert.note}
    <p class={{ excerpt: kind === 'message' }}><q dir="auto">{alert.note}</q></p>
  {/if}
  {#if problem}<Notice kind="bad" text={problem} />{/if}
</TaskRow>

<style>
  p {
    margin-block-start: var(--s1);
    white-space: pre-line;
  }
  /* The whole chat is in the room. */
  .excerpt {
    display: -webkit-box;
    overflow: hidden;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 4;
    line-clamp: 4;
  }
</style>
