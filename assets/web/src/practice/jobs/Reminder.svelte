<!-- The button that shows a job's daily reminder, and opens its dialog. -->
<script lang="ts">
  import BellRing from '@lucide/svelte/icons/bell-ring';
  import CalendarSync from '@lucide/svelte/icons/calendar-sync';
  import { reminderText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { reminders } from '../api/reminders.ts';
  import ReminderDialog from './ReminderDialog.svelte';
  import { calendarFileOf, comesBefore, timeText } from './reminderTimes.ts';

  let { job, date }: { job: string; date: string | null } = $props();
  let isOpen = $state(false);

  // A parent that reloads its job passes equal values again, which must not load anything.
  let id = $derived(job);
  let day = $derived(date);
  let stored = $derived.by(() => {
    void day;
    return new Resource(() => reminders.get(id));
  });
  let reminder = $derived(stored.value);

  let downloaded = $derived(calendarFileOf(id).read());
  let file = $derived(downloaded && downloaded.until > Date.now() ? downloaded : null);
  let isOutdated = $derived(file !== null && file.date !== day);
  let isEmailed = $derived(Boolean(reminder?.next_at));
  let time = $derived((!isEmailed && file?.time) || reminder?.time || '');
  let hasRunOut = $derived(day !== null && reminder?.enabled && reminder.email === 'available');
  let isNeeded = $derived(isEmailed || (!hasRunOut && comesBefore(time, day)));
</script>

<!-- An unsubscribe link opens in another tab. -->
<svelte:window onfocus={() => stored.load()} />

{#if reminder && (isNeeded || isOutdated)}
  <Button variant="quiet" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
    {#if isOutdated}
      <CalendarSync />{s.outdated}
    {:else if isEmailed}
      <BellRing />{s.on({ time: timeText(time) })}
    {:else if file}
      {s.downloaded({ time: timeText(time) })}
    {:else}
      {s.off({ time: timeText(time) })}
    {/if}
  </Button>
{/if}

{#if reminder && isOpen}
  <ReminderDialog
    job={id}
    date={day}
    {reminder}
    {file}
    onsaved={(saved) => (stored.value = saved)}
    onfile={(next) => {
      calendarFileOf(id).write(next);
      downloaded = next;
    }}
    onclose={() => (isOpen = false)}
  />
{/if}
