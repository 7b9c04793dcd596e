<!-- The CV on the candidate page. Managers can upload, replace and delete it. -->
<script lang="ts">
  import { tick } from 'svelte';
  import { type Candidate, candidates } from '../api/candidates.ts';
  import { announce } from '../parts/announce.svelte.ts';
  import { candidateText } from '../strings/candidates.ts';
  import { cvText } from '../strings/cv.ts';
  import ConfirmDelete from './ConfirmDelete.svelte';
  import CvText from './CvText.svelte';
  import CvUpload from './CvUpload.svelte';

  let { candidate = $bindable() }: { candidate: Candidate } = $props();
  const s = candidateText.cv;
  let deleting = $state(false);
  let heading = $state<HTMLElement>();
  let manages = $derived(candidate.details !== null);

  async function upload(file: File): Promise<void> {
    candidate = await candidates.uploadCv(candidate, file);
  }

  async function remove(): Promise<void> {
    await candidates.deleteCv(candidate);
    candidate = await candidates.show(candidate);
    deleting = false;
    announce(s.removed);
    // The button that opened the dialog is gone.
    await tick();
    heading?.focus();
  }
</script>

<section class="card stack" aria-labelledby="cv">
  <h2 id="cv" tabindex="-1" bind:this={heading}>{cvText.title}</h2>
  {#if candidate.cv}
    <CvText url={candidates.cvUrl(candidate)} name={candidate.display_name} cv={candidate.cv}>
      {#if manages}
        <button class="button" type="button" onclick={() => (deleting = true)}>{s.remove}</button>
      {/if}
    </CvText>
  {:else}
    <p class="soft">{cvText.none}</p>
  {/if}
  {#if manages}<CvUpload replaces={candidate.cv !== null} {upload} />{/if}
</section>

<ConfirmDelete
  bind:open={deleting}
  title={s.removeTitle(candidate.cv?.file_name ?? '')}
  text={s.removeAbout}
  action={s.remove}
  {remove}
/>
