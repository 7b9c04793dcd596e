<!-- A CV's text in a frame that scrolls, with a link to the original. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { CandidateCv } from '../api/candidates.ts';
  import { dateTime } from '../../formats.ts';
  import { cvText as s } from '#messages';

  interface Props {
    url: string;
    name: string;
    cv: CandidateCv;
    // More buttons, beside the download.
    children?: Snippet;
  }
  let { url, name, cv, children }: Props = $props();
</script>

<div class="row apart">
  <p class="small file">
    <strong><bdi>{cv.file_name}</bdi></strong><br />
    <span class="soft">
      {s.uploaded({ byCandidate: cv.by_candidate, when: dateTime(cv.uploaded_at) })}
    </span>
  </p>
  <div class="row">
    <a class="button" href={url} download>{s.download}</a>
    {@render children?.()}
  </div>
</div>
{#if cv.text}
  <!-- It scrolls, so the keyboard must reach it. -->
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div class="text small" role="region" aria-label={s.of({ name })} tabindex="0" dir="auto">
    {cv.text}
  </div>
{:else}
  {#await import('./CvPhoto.svelte') then photo}<photo.default {name} {cv} {url} />{/await}
{/if}

<style>
  .file,
  .text {
    overflow-wrap: anywhere;
  }
  .text {
    max-height: 24rem;
    padding: var(--s3);
    overflow-y: auto;
    border-radius: var(--round);
    background: var(--sunken);
    white-space: pre-wrap;
  }
</style>
