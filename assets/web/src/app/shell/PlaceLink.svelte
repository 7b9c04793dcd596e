<!-- A link of the navigation, with its icon. Today and Groups also count what is waiting. -->
<script lang="ts">
  import { current, type Page, type Place } from './places.ts';

  interface Props {
    place: Place;
    page: Page;
    class: string;
    onclick?: () => void;
  }
  let { place, page, class: look, onclick }: Props = $props();
</script>

<a class={look} href={place.href} aria-current={current(place, page)} {onclick}>
  <place.icon />
  <span>{place.label}</span>
  {#if place.href === '/' || place.countsRequests}
    {#await import('./TaskCount.svelte') then count}
      <count.default onlyRequests={!!place.countsRequests} />
    {:catch}<!-- The link works without the number. -->{/await}
  {:else if place.countsReviews}
    {#await import('./ReviewCount.svelte') then count}
      <count.default />
    {:catch}<!-- The link works without the number. -->{/await}
  {/if}
</a>
