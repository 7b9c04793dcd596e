<!-- Takes a pasted job ad, saves it and opens its plan. -->
<script lang="ts">
  import { Draft } from '../../lib/draft.svelte.ts';
  import { Form } from '../../parts/form.svelte.ts';
  import Notice from '../../parts/Notice.svelte';
  import { go } from '../../router.svelte.ts';
  import Button from '../../ui/Button.svelte';
  import type { Resource } from '../../ui/resource.svelte.ts';
  import { type JobAdList, jobAds } from '../api/jobAds.ts';
  import CvChip from '../start/CvChip.svelte';
  import { jobs as s } from '#messages';

  interface Props {
    ads: Resource<JobAdList>;
    linksToSaved?: boolean;
    // For a page that has another main action.
    isSecondary?: boolean;
  }
  let { ads, linksToSaved = false, isSecondary = false }: Props = $props();
  const form = new Form();
  const draft = new Draft('job-ad');
  const uid = $props.id();
  let saved = $derived(ads.value?.items ?? []);

  function check(): string | undefined {
    if (draft.text.trim() === '') return s.needed;
    const bytes = new TextEncoder().encode(draft.text).length;
    return bytes > (ads.value?.bytes_max ?? Infinity) ? s.tooLong : undefined;
  }

  async function plan(): Promise<void> {
    const { text } = draft;
    const ad = saved.find((one) => one.text.trim() === text.trim()) ?? (await jobAds.add(text));
    draft.text = '';
    go(`/jobs/${ad.id}`);
  }
</script>

<section class="card stack tight" aria-labelledby="{uid}-title">
  <div class="row apart">
    <h2 id="{uid}-title">{s.prepare}</h2>
    {#if linksToSaved && saved.length > 0}
      <a class="small" href="/jobs">{s.savedLink({ count: saved.length })}</a>
    {/if}
  </div>
  <form id={uid} novalidate onsubmit={(event) => form.submit(event, { text: check() }, plan)}>
    <textarea
      class="input"
      name="text"
      rows={isSecondary && !draft.text ? 1 : 3}
      aria-label={s.text}
      aria-invalid={form.errors.text ? 'true' : undefined}
      aria-describedby={form.errors.text ? `${uid}-error` : undefined}
      placeholder={s.placeholder}
      readonly={form.busy}
      bind:value={draft.text}></textarea>
  </form>
  {#if form.errors.text}<p class="small error" id="{uid}-error" role="alert">
      {form.errors.text}
    </p>{/if}
  {#if form.problem}<Notice kind="bad" {...form.problem} />{/if}
  <div class="row apart">
    <CvChip />
    <Button
      submit
      form={uid}
      variant={isSecondary && !draft.text ? 'plain' : 'primary'}
      busy={form.busy}
    >
      {form.busy ? s.reading : s.plan}
    </Button>
  </div>
</section>

<style>
  form {
    display: grid;
    flex: 1;
  }
  .error {
    color: var(--bad);
    font-weight: 530;
  }
</style>
