<!-- The applicant's CV at reading size. It starts with the focus, so the arrow keys scroll its text. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { deviceStore } from '../../lib/storage.ts';
  import { type Candidate, candidates } from '../../shared/api/candidates.ts';
  import CvDocument from '../../shared/cv/CvDocument.svelte';
  import { hasPdfViewer } from '../../shared/cv/pdfViewer.ts';
  import { candidateText, cvText } from '#messages';
  import Button from '../../ui/Button.svelte';

  let { candidate, search }: { candidate: Candidate; search: string } = $props();
  const s = candidateText.cv;
  const prefersPdf = deviceStore.slot<boolean>('greenroom.review.pdf');
  let region = $state<HTMLElement>();
  let { cv, display_name: name } = $derived(candidate);
  // Only the text can show what a search found, but it may mix up columns.
  let wantsPdf = $derived(!search && prefersPdf.read() !== false);
  let pdf = $derived(
    hasPdfViewer(cv) && (wantsPdf || !cv?.text) ? candidates.inlineCvUrl(candidate) : null,
  );

  const focus = (): void => region?.focus({ preventScroll: true });

  onMount(() => {
    if (document.activeElement?.matches('body, main')) focus();
    window.scrollTo(0, 0);
  });

  function toggle(): void {
    wantsPdf = !wantsPdf;
    prefersPdf.write(wantsPdf);
    focus();
  }
</script>

<!-- It scrolls, so the keyboard must reach it. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<section id="review-cv" class:pdf aria-label={cvText.of({ name })} tabindex="0" bind:this={region}>
  {#if cv}
    {@const url = candidates.cvUrl(candidate)}
    <div class="file no-print">
      <bdi class="small soft">{cv.file_name}</bdi>
      {#if hasPdfViewer(cv) && cv.text}
        <Button variant="quiet" onclick={toggle}>{pdf ? s.asText : s.asPdf}</Button>
      {:else}
        <Button variant="quiet" href={url} download="">{cvText.download}</Button>
      {/if}
    </div>
    <CvDocument {name} {cv} {url} {pdf} {search} />
  {:else}
    <p class="soft">{cvText.none}</p>
  {/if}
</section>

<style>
  section {
    display: grid;
    grid-area: cv;
    grid-template: auto 1fr / minmax(0, 52rem);
    justify-content: center;
    gap: var(--s2);
    padding: var(--s2) var(--s3) var(--s5);
    overflow-y: auto;
    background: var(--sunken);
  }
  section:focus-visible {
    border-radius: 0;
    outline: 1px solid var(--edge);
    outline-offset: -1px;
  }
  .file {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s3);
  }
  p {
    max-width: none;
    padding-block: var(--s7);
    text-align: center;
  }
  @media screen and (min-width: 56rem) {
    .pdf {
      padding-block-end: 0;
    }
    .pdf :global(iframe) {
      height: 100%;
      aspect-ratio: auto;
    }
  }
</style>
