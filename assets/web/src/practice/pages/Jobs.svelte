<!-- The saved job ads, and the box for a new one. -->
<script lang="ts">
  import { jobAds } from '../api/jobAds.ts';
  import AdTable from '../jobs/AdTable.svelte';
  import JobAdBox from '../jobs/JobAdBox.svelte';
  import ProfileJob from '../jobs/ProfileJob.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import { jobs as s } from '#messages';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';

  const ads = new Resource(jobAds.list);
  const reload = (): Promise<void> => ads.load();
</script>

<div class="stack wide">
  <PageHead title={s.title} />
  <JobAdBox {ads} />
  <Loaded resource={ads}>
    {#snippet children(list)}
      <AdTable {list} {reload} />
      <ProfileJob onmoved={reload} />
    {/snippet}
  </Loaded>
</div>
