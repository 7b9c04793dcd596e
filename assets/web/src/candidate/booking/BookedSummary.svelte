<!-- When, where and with whom a booked interview takes place. -->
<script lang="ts">
  import MapPin from '@lucide/svelte/icons/map-pin';
  import Phone from '@lucide/svelte/icons/phone';
  import Users from '@lucide/svelte/icons/users';
  import Video from '@lucide/svelte/icons/video';
  import { bookingText as s, formatText } from '#messages';
  import { clocks } from '../../visit/when.ts';
  import type { BookedInterview, BookingDetails } from '../../shared/booking/api.ts';
  import { label } from '../../shared/booking/days.ts';
  import ZonePicker from './ZonePicker.svelte';
  import { callsYou } from '../../shared/rounds/callsYou.ts';
  import { capitalised } from '../../formats.ts';

  interface Props {
    interview: BookedInterview;
    minutes: number;
    details: BookingDetails;
    zone: string;
  }
  let { interview, minutes, details, zone = $bindable() }: Props = $props();
  let place = $derived(details.place);
</script>

<div class="summary">
  <p class="when">
    <time datetime={interview.starts_at}>
      {capitalised(label(interview.starts_at, zone, 'day'))}<br />
      {clocks(interview.starts_at, minutes, null, zone)[0]?.hours}
    </time>
  </p>
  <ZonePicker bind:zone />
  <p class="fact"><Users />{s.withPeople({ names: interview.interviewers })}</p>
  <p class="fact">
    {#if details.format === 'phone'}
      <Phone />{callsYou(interview.caller, details.phone)}
    {:else if details.format === 'on_site'}
      <MapPin />{place ?? formatText.names.on_site}
    {:else if place === null}
      <Video />{details.is_limited ? s.limited.videoCall : s.inBrowser}
    {:else if /^https?:\/\/\S+$/.test(place)}
      <Video /><a href={place} target="_blank" rel="noreferrer">{place}</a>
    {:else}
      <MapPin />{place}
    {/if}
  </p>
</div>

<style>
  .summary {
    padding-block: var(--s4);
    border-block: 1px solid var(--line);
  }
  .when {
    font-size: var(--head-2);
    font-weight: 600;
    line-height: 1.35;
  }
  .fact {
    display: flex;
    gap: var(--s2);
    padding-block: var(--s1);
    overflow-wrap: anywhere;
  }
  .fact > :global(svg) {
    margin-block-start: var(--s1);
    color: var(--ink-soft);
  }
</style>
