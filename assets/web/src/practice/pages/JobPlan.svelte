<!-- The page of one saved job ad. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import PageHead from '../../parts/PageHead.svelte';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { jobAds } from '../api/jobAds.ts';
  import JobOverview from '../jobs/JobOverview.svelte';
  import { jobs as s } from '#messages';

  let { id }: { id: string } = $props();
  const ads = new Resource(jobAds.list);
  let ad = $derived(ads.value?.items.find((one) => one.id === id));
</script>

<div class="stack">
  {#if ads.settled && !ad}<PageHead title={s.title} />{/if}
  <Loaded resource={ads}>
    {#if ad}
      <JobOverview {ad} {ads} />
    {:else}
      <EmptyState icon={FileText} title={s.gone} text={s.goneAbout}>
        <Button variant="primary" href="/jobs">{s.toAds}</Button>
      </EmptyState>
    {/if}
  </Loaded>
</div>
