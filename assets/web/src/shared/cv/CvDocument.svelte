<!-- A CV as a document: a PDF in the browser's own viewer, its text set as a page, or a photo. -->
<script lang="ts">
  import type { CandidateCv } from '../api/candidates.ts';
  import { cvText as s } from '#messages';
  import CvPhoto from './CvPhoto.svelte';
  import Highlighted from './Highlighted.svelte';
  import { isSectionHeading } from './headings.ts';

  interface Props {
    name: string;
    cv: CandidateCv;
    url: string;
    // The address of the PDF, if that is to be shown.
    pdf: string | null;
    search: string;
  }
  let { name, cv, url, pdf, search }: Props = $props();
  const HEADING_LENGTH_MAX = 40;
  const CAPITALS = /^\p{Lu}[\p{Lu} &]{4,}:?$/u;
  // A PDF breaks its sentences at the edge of its own page, which is not the edge of this one.
  const WRAPPED = /^(.{60,})\n(?=\p{Ll}+[ ,.](?!\S*[@/]))/gmu;
  let lines = $derived(
    (cv.media_type === 'application/pdf' ? cv.text.replace(WRAPPED, '$1 ') : cv.text)
      .trim()
      .replace(/\n{3,}/g, '\n\n')
      .split('\n'),
  );

  function styleOf(line: string, index: number): string {
    if (line.length > HEADING_LENGTH_MAX) return '';
    if (index === 0) return 'title';
    return CAPITALS.test(line) || (isSectionHeading(line) && line !== line.toLowerCase())
      ? 'section'
      : '';
  }
</script>

{#if pdf}
  <!-- A new frame for each file, because a new address would add a step to Back. -->
  {#key cv.uploaded_at}
    <iframe title={s.of({ name })} src="{pdf}#navpanes=0&toolbar=0&view=FitH"></iframe>
  {/key}
{:else if cv.text}
  <article aria-label={s.of({ name })}>
    {#each lines as line, n (n)}<p class={styleOf(line.trim(), n)} dir="auto">
        <Highlighted text={line} {search} />
      </p>{/each}
  </article>
{:else}
  <CvPhoto {name} {cv} {url} />
{/if}

<style>
  iframe,
  article {
    width: 100%;
    border: 1px solid var(--line);
    border-radius: var(--round);
    background: var(--card);
    box-shadow: var(--shadow);
  }
  iframe {
    aspect-ratio: 210 / 297;
  }
  article {
    padding: clamp(1rem, 6%, 3rem);
    font-size: var(--lead);
  }
  article p {
    min-height: 0.5em;
    max-width: none;
    white-space: pre-wrap;
  }
  .title {
    font-size: var(--head-1);
    font-weight: 620;
  }
  .section {
    margin-block: var(--s3) var(--s1);
    border-block-end: 1px solid var(--line);
    font-weight: 600;
  }
</style>
