<!-- An upcoming interview, or a task that an interview left. -->
<script lang="ts">
  import Calendar from '@lucide/svelte/icons/calendar';
  import ClipboardPen from '@lucide/svelte/icons/clipboard-pen';
  import Flag from '@lucide/svelte/icons/flag';
  import Hourglass from '@lucide/svelte/icons/hourglass';
  import Scale from '@lucide/svelte/icons/scale';
  import UserX from '@lucide/svelte/icons/user-x';
  import type { InterviewTask } from '../api/today.ts';
  import { nearTime } from '../board/times.ts';
  import { todayText as s } from '../strings/today.ts';
  import type { TaskDialog } from './dialogs.ts';
  import { pathOf } from './sections.ts';
  import TaskRow from './TaskRow.svelte';

  interface Props {
    task: InterviewTask;
    primary: boolean;
    onopen?: (dialog: TaskDialog) => void;
    onsnooze?: () => void;
  }
  let { task, primary, onopen, onsnooze }: Props = $props();
  const ICONS = {
    interview: Calendar,
    card: ClipboardPen,
    cards_missing: Hourglass,
    decision: Scale,
    contest: Flag,
    replace_interviewer: UserX,
  };
  let { kind, interview } = $derived(task);
  let name = $derived(s.people(interview.candidates) || interview.title);
  let urgent = $derived(kind === 'replace_interviewer');
  let isAhead = $derived(urgent || kind === 'interview');
  let when = $derived([
    interview.at ? nearTime(interview.at) : s.untimed,
    interview.minutes ? s.minutes(interview.minutes) : '',
  ]);
  let facts = $derived([
    s.tasks[kind](s.people(task.people)),
    ...(isAhead ? when : []),
    name === interview.title ? '' : interview.title,
    interview.round,
  ]);

  function run(): void {
    onopen?.({ kind: 'appointment', interviewId: interview.interview_id, name });
  }
</script>

<TaskRow
  {kind}
  icon={ICONS[kind]}
  title={name}
  {facts}
  action={{ label: s.actions[kind], ...(urgent ? { run } : { href: pathOf(task) }) }}
  since={isAhead ? null : interview.at}
  {urgent}
  {primary}
  {onsnooze}
  badge={interview.has_adjustments ? s.adjustment.states.requested : undefined}
/>
