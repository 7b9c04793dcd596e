<!-- A candidate's CV. Managers can upload, replace and delete it. -->
<script lang="ts">
  import Download from '@lucide/svelte/icons/download';
  import { tick } from 'svelte';
  import { type Candidate, candidates } from '../../shared/api/candidates.ts';
  import { date } from '../../formats.ts';
  import { candidateText, cvText } from '#messages';
  import ActionMenu, { type Action } from '../../ui/ActionMenu.svelte';
  import Button from '../../ui/Button.svelte';
  import Confirm from '../../ui/Confirm.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import CvDocument from '../../shared/cv/CvDocument.svelte';
  import CvUpload from '../../shared/cv/CvUpload.svelte';
  import { hasPdfViewer } from '../../shared/cv/pdfViewer.ts';
  import { param } from '../board/address.ts';

  interface Props {
    candidate: Candidate;
    // Whether there is room to read a PDF.
    wide: boolean;
    onsaved: (saved: Candidate) => void;
  }
  let { candidate, wide, onsaved }: Props = $props();
  const search = param('q');
  const s = candidateText.cv;
  let deleting = $state(false);
  let replacing = $state(false);
  let asText = $derived(!wide || search !== '');
  let root = $state<HTMLElement>();

  let cv = $derived(candidate.cv);
  let manages = $derived(candidate.details !== null);
  let hasViewer = $derived(hasPdfViewer(cv));
  let pdf = $derived(
    cv?.media_type === 'application/pdf' ? candidates.inlineCvUrl(candidate) : null,
  );
  let actions = $derived.by(() => {
    const all: Action[] = pdf ? [{ label: s.newTab, href: pdf, newTab: true }] : [];
    if (hasViewer && cv?.text) {
      all.push({ label: asText ? s.asPdf : s.asText, run: () => (asText = !asText) });
    }
    if (manages) {
      all.push({ label: cvText.replace, run: () => (replacing = true) });
      all.push({ label: s.remove, run: () => (deleting = true), danger: true });
    }
    return all;
  });

  async function upload(file: File): Promise<void> {
    onsaved(await candidates.uploadCv(candidate, file));
    replacing = false;
    await confirm(cvText.done({ file: file.name }));
  }
  async function remove(): Promise<void> {
    await candidates.deleteCv(candidate);
    onsaved(await candidates.show(candidate));
    deleting = false;
    await confirm(s.removed);
  }
  // The control that had the focus is gone, unless the user has moved on during the upload.
  async function confirm(text: string): Promise<void> {
    toast.show(text);
    await tick();
    if (document.activeElement !== document.body) return;
    root?.querySelector<HTMLElement>('a, input')?.focus();
  }
</script>

<div class="stack tight" bind:this={root}>
  {#if cv}
    <div class="file">
      <p class="small">
        <bdi>{cv.file_name}</bdi><br />
        <span class="soft">
          {cvText.uploaded({ byCandidate: cv.by_candidate, when: date(cv.uploaded_at) })}
        </span>
      </p>
      <Button
        variant="quiet"
        href={candidates.cvUrl(candidate)}
        download=""
        aria-label={cvText.download}
        title={cvText.download}
      >
        <Download />
      </Button>
      {#if actions.length > 0}<ActionMenu name={s.menu} {actions} />{/if}
    </div>
  {:else if !manages}
    <p class="soft">{cvText.none}</p>
  {/if}
  {#if manages && (replacing || !cv)}<CvUpload replaces={cv !== null} {upload} />{/if}
  {#if cv}
    {@const url = candidates.cvUrl(candidate)}
    <CvDocument
      name={candidate.display_name}
      {cv}
      {url}
      {search}
      pdf={hasViewer && !(asText && cv.text) ? pdf : null}
    />
  {/if}
</div>
{#if deleting}
  <Confirm
    title={s.removeTitle({ file: cv?.file_name ?? '' })}
    text={s.removeAbout}
    action={s.remove}
    danger
    run={remove}
    onclose={() => (deleting = false)}
  />
{/if}

<style>
  .file {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto auto;
    align-items: center;
  }
</style>
