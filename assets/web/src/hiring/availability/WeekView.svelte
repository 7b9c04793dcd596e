<!-- The week as the server reads it, with the calendar that its busy times come from. -->
<script lang="ts">
  import ChevronLeft from '@lucide/svelte/icons/chevron-left';
  import ChevronRight from '@lucide/svelte/icons/chevron-right';
  import { queryParam, setQueryParam } from '../../router.svelte.ts';
  import { availability as strings } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { availability, type CalendarState } from './api.ts';
  import CalendarStatus from './CalendarStatus.svelte';
  import { addDays, dateRange, isDate } from './times.ts';
  import WeekGrid from './WeekGrid.svelte';

  // A new `revision` of the hours loads the week again.
  let { revision, today }: { revision: number; today: string } = $props();
  const s = strings.week;

  const requested = queryParam('week') ?? '';
  let from = isDate(requested) ? requested : null;
  const week = new Resource(() => availability.week(from));
  const calendar = new Resource(availability.calendar);

  let start = $derived(week.value?.days[0]?.date);
  // Busy times are not kept for earlier weeks.
  let isFirst = $derived(start === undefined || start <= today);

  let loadedRevision: number | undefined;
  $effect(() => {
    if (revision !== (loadedRevision ?? revision)) void week.load();
    loadedRevision = revision;
  });

  function show(date: string | null): void {
    from = date !== null && date > today ? date : null;
    setQueryParam('week', from);
    void week.load();
  }

  const move = (days: number): void => show(addDays(from ?? start ?? today, days));

  function onchange(status: CalendarState): void {
    calendar.value = status;
    void week.load();
  }
</script>

<section class="stack" aria-label={s.title}>
  <Loaded resource={calendar}>
    {#snippet children(status)}<CalendarStatus {status} {onchange} />{/snippet}
  </Loaded>
  <div class="row apart">
    <h2 aria-live="polite">{start ? dateRange(start, addDays(start, 6)) : s.title}</h2>
    <div class="paging">
      <Button aria-label={s.previous} busy={isFirst} onclick={() => move(-7)}>
        <ChevronLeft />
      </Button>
      <Button onclick={() => show(null)}>{s.current}</Button>
      <Button aria-label={s.next} onclick={() => move(7)}><ChevronRight /></Button>
    </div>
  </div>
  <Loaded resource={week}>
    {#snippet children(shown)}<WeekGrid week={shown} {today} />{/snippet}
  </Loaded>
</section>

<style>
  section {
    gap: var(--s3);
  }
  h2 {
    font-size: 0.9375rem;
  }
  .paging {
    display: flex;
    gap: var(--s1);
  }
  .paging :global([aria-label]) {
    padding: 0;
  }
</style>
