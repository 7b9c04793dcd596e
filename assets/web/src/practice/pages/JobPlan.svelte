<!-- The plan for one saved job ad: what it asks for, its questions, and the way to start. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import Modal from '../../parts/Modal.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import ActionMenu from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import EmptyState from '../../ui/EmptyState.svelte';
  import Loaded from '../../ui/Loaded.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { type JobAd, jobAds } from '../api/jobAds.ts';
  import { longDay } from '../jobs/days.ts';
  import InterviewDate from '../jobs/InterviewDate.svelte';
  import JobOverview from '../jobs/JobOverview.svelte';
  import { addedNote } from '../jobs/namesakes.ts';
  import RenameAd from '../jobs/RenameAd.svelte';
  import { dailyText, jobs as s, sheetText } from '#messages';

  let { id }: { id: string } = $props();
  const ads = new Resource(jobAds.list);
  let ad = $derived(ads.value?.items.find((one) => one.id === id));
  let renaming = $state(false);
  let editsDate = $state(false);
  let showsAd = $state(false);
  let employer = $state<string | null>(null);
  let about = $derived.by(() => {
    if (!ad) return '';
    const date = ad.interview_date && sheetText.interview({ day: longDay(ad.interview_date) });
    return [employer, addedNote(ad, ads.value?.items ?? []), date].filter(Boolean).join(' · ');
  });

  function changed(next: JobAd): void {
    ad = next;
    renaming = false;
  }
</script>

<div class="stack">
  <div class="head">
    <PageHead title={ad?.title ?? s.title} {about} />
    {#if ad}
      <ActionMenu
        name={s.actionsOf({ title: ad.title })}
        actions={[
          {
            label: ad.interview_date ? dailyText.changeDate : dailyText.addDate,
            run: () => (editsDate = true),
          },
          { label: s.rename, run: () => (renaming = true) },
          { label: s.showAd, run: () => (showsAd = true) },
          { label: dailyText.jobQuestions, href: `/questions?job=${ad.id}`, divided: true },
          { label: s.saved, href: '/jobs' },
        ]}
      />
    {/if}
  </div>
  <Loaded resource={ads}>
    {#if ad}
      <!-- A new title can have another nearest role. -->
      {#key ad.title}
        <JobOverview
          job={ad.id}
          hasNeeds={ads.value?.has_needs ?? false}
          onemployer={(name) => (employer = name)}
        />
      {/key}
      <Modal bind:open={renaming} title={s.rename}><RenameAd {ad} onrenamed={changed} /></Modal>
      <Modal bind:open={showsAd} title={s.text}><p class="ad">{ad.text}</p></Modal>
      {#if editsDate}
        <InterviewDate job={ad} onsaved={changed} onclose={() => (editsDate = false)} />
      {/if}
    {:else}
      <EmptyState icon={FileText} title={s.gone} text={s.goneAbout}>
        <Button variant="primary" href="/jobs">{s.toAds}</Button>
      </EmptyState>
    {/if}
  </Loaded>
</div>

<style>
  .head {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    overflow-wrap: anywhere;
  }
  .ad {
    white-space: pre-wrap;
    overflow-wrap: anywhere;
  }
</style>
