<!-- Loads one assignment for a member. Emails link here, and can outlast it. -->
<script lang="ts">
  import Users from '@lucide/svelte/icons/users';
  import { ApiError } from '../../../api/client.ts';
  import PageHead from '../../../parts/PageHead.svelte';
  import Button from '../../../ui/Button.svelte';
  import EmptyState from '../../../ui/EmptyState.svelte';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';
  import { loadReviewedWork } from './work.ts';
  import WorkView from './WorkView.svelte';
  import { memberText, startText, workText as s } from '#messages';

  let { id }: { id: string } = $props();
  const resource = new Resource(async () => {
    try {
      return await loadReviewedWork(id);
    } catch (error) {
      if (error instanceof ApiError && [403, 404].includes(error.status)) return 'unavailable';
      throw error;
    }
  });
</script>

<!-- A review may have arrived while the tab was hidden. -->
<svelte:document onvisibilitychange={() => document.hidden || resource.load()} />

<Loaded {resource}>
  {#snippet children(work)}
    {#if work === 'unavailable'}
      <div class="stack">
        <PageHead title={memberText.assignment} />
        <EmptyState icon={Users} title={s.unavailable.title} text={s.unavailable.text}>
          <Button variant="primary" href="/progress">{startText.allPractices}</Button>
        </EmptyState>
      </div>
    {:else}
      <WorkView {work} reload={() => resource.load()} />
    {/if}
  {/snippet}
</Loaded>
