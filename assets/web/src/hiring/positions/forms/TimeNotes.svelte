<!-- A typed time as its readers will see it, with clock changes and double bookings. -->
<script lang="ts">
  import { type DoubleBooking, scheduleApi } from '../../../shared/schedule/api.ts';
  import { appointmentText } from '#messages';
  import { ownZone } from '../../../visit/when.ts';
  import type { DraftRead } from '../../../positions/appointment.ts';
  import { sameClock, span, wallOf } from '../../../positions/zone.ts';
  import { cityName } from '../../../shared/schedule/cityName.ts';

  interface Props {
    read: DraftRead;
    typed: string;
    // Whose other interviews to check.
    people: readonly string[];
    // The interview that is being changed.
    except?: string;
    // Shows only warnings.
    brief?: boolean;
  }
  let { read, typed, people, except, brief = false }: Props = $props();
  // Long enough that typing a room's name causes one request.
  const DEBOUNCE_MS = 300;
  const s = appointmentText.time;
  const own = ownZone();
  let warnings = $state.raw<DoubleBooking[]>([]);

  $effect(() => {
    if (!read.body || people.length === 0) {
      warnings = [];
      return;
    }
    const slot = {
      starts_at: read.body.starts_at,
      minutes: String(read.body.minutes),
      people: people.join(','),
      place: read.body.place ?? '',
      ...(except ? { except } : {}),
    };
    let isCurrent = true;
    const timer = setTimeout(async () => {
      // The response to saving has the same warnings, so a failed check loses nothing.
      const found = await scheduleApi.doubleBookings(slot).catch(() => ({ warnings: [] }));
      if (isCurrent) warnings = found.warnings;
    }, DEBOUNCE_MS);
    return () => {
      isCurrent = false;
      clearTimeout(timer);
    };
  });
</script>

<div class="small" role="status">
  {#if read.moment && read.zone}
    {@const { at, clock } = read.moment}
    {@const minutes = read.minutes ?? 0}
    {#if !brief}
      <p class="soft">
        {s.there({ when: span(at, minutes, read.zone), where: cityName(read.zone) })}
      </p>
      {#if !sameClock(at, read.zone, own)}
        <p class="soft">{s.here({ when: span(at, minutes, own), where: cityName(own) })}</p>
      {/if}
    {/if}
    {#if clock === 'skipped'}<p>{s.skipped({ typed, taken: wallOf(at, read.zone).time })}</p>{/if}
    {#if clock === 'repeated'}<p>{s.repeated({ typed })}</p>{/if}
    {#each warnings as { name, starts_at, ends_at }, n (n)}
      {@const length = (Date.parse(ends_at) - Date.parse(starts_at)) / 60_000}
      <p>{s.booked({ name, when: span(starts_at, length, read.zone) })}</p>
    {/each}
  {/if}
</div>

<style>
  p {
    margin-block-start: var(--s1);
  }
  p:not(.soft) {
    color: var(--warn);
    font-weight: 530;
  }
</style>
