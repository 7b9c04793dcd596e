<!-- The content, speech and voice models. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { modelsApi } from '../../shared/api/models.ts';
  import Notice from '../../parts/Notice.svelte';
  import { router } from '../../router.svelte.ts';
  import { models as s } from '#messages';
  import Section from '../../ui/Section.svelte';
  import Fault from '../../operation/Fault.svelte';
  import Model from './Model.svelte';
  import { still } from '../../operation/still.ts';
  import { Watch } from '../../operation/watch.svelte.ts';

  const IDLE_MS = 10_000;
  const TRANSFER_MS = 1_000;
  const watch = new Watch(modelsApi.list, IDLE_MS, { change: still });
  onMount(() => watch.begin());

  let items = $derived(watch.found?.items ?? []);
  $effect(() => {
    const nodes = items.flatMap((item) => item.nodes);
    if (!nodes.some((node) => node.progress || (node.state === 'waiting' && !node.error))) return;
    const timer = setTimeout(() => void watch.read(), TRANSFER_MS);
    return () => clearTimeout(timer);
  });

  let inCluster = $derived(items.some((item) => item.nodes.length > 1));
  let loaded = $derived(watch.found !== null);
  // Links to `#models` lead here, once the page has its height.
  $effect(() => {
    void router.visit;
    if (!loaded || router.token !== '#models') return;
    const heading = document.getElementById('models');
    heading?.focus({ preventScroll: true });
    heading?.scrollIntoView();
  });
</script>

<Section id="models" title={s.title} about={inCluster ? s.aboutCluster : s.about}>
  {#if !watch.found}<Fault trouble={watch.trouble} />{/if}
  {#if watch.found?.answers_waiting}
    <Notice kind="warn" text={s.answersWaiting({ count: watch.found.answers_waiting })} />
  {/if}
  {#each items as status (status.kind)}<Model {status} refresh={() => watch.read()} />{/each}
  <p class="small"><a href="/help/air-gap">{s.offline}</a></p>
</Section>
