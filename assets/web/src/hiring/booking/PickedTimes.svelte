<!-- A list of start times that a manager picks by hand, in their own time zone. -->
<script lang="ts">
  import X from '@lucide/svelte/icons/x';
  import { untrack } from 'svelte';
  import type { Time } from '../../api/types.ts';
  import { momentOf, wallOf } from '../../positions/zone.ts';
  import { linksText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import TextField from '../../ui/TextField.svelte';
  import { ownZone } from '../../visit/when.ts';
  import { label } from '../../shared/booking/days.ts';
  import DayOffWarning from '../availability/DayOffWarning.svelte';
  import { cityName } from '../../shared/schedule/cityName.ts';

  interface Props {
    times: Time[];
    firstDay: string;
    minutes: number;
  }
  let { times = $bindable(), firstDay, minutes }: Props = $props();
  const zone = ownZone();
  let date = $state(untrack(() => firstDay));
  let time = $state('10:00');
  let error = $state('');
  let form = $state<HTMLFormElement>();

  function add(event: SubmitEvent): void {
    event.preventDefault();
    const moment = momentOf(date, time, zone);
    if (!moment || Date.parse(moment.at) <= Date.now()) error = s.needFuture;
    else if (moment.clock === 'skipped') error = s.skippedTime;
    else {
      error = '';
      times = [...new Set([...times, moment.at])].sort();
      // The fields move on to the next half hour after this interview, so each click adds one more.
      const next = Date.parse(moment.at) + Math.ceil(minutes / 30) * 30 * 60_000;
      ({ date, time } = wallOf(new Date(next).toISOString(), zone));
    }
  }

  function remove(at: Time): void {
    times = times.filter((other) => other !== at);
    form?.querySelector('button')?.focus();
  }
</script>

<div class="stack tight">
  <form novalidate onsubmit={add} bind:this={form}>
    <TextField name="date" type="date" label={s.date} bind:value={date} />
    <TextField name="time" type="time" label={s.time({ city: cityName(zone) })} bind:value={time} />
    <Button submit>{s.add}</Button>
  </form>
  {#if error}<p class="small" role="alert">{error}</p>{/if}
  {#if times.length > 0}
    <ul class="row">
      {#each times as at (at)}
        {@const when = label(at, zone, 'moment')}
        <li>
          <Button aria-label={s.remove({ when })} onclick={() => remove(at)}>{when}<X /></Button>
        </li>
      {/each}
    </ul>
  {/if}
  <DayOffWarning dates={times.map((at) => wallOf(at, zone).date)} />
</div>

<style>
  form {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(8rem, 1fr));
    align-items: end;
    gap: var(--s3);
  }
  ul {
    gap: var(--s2);
  }
  p {
    color: var(--bad);
  }
</style>
