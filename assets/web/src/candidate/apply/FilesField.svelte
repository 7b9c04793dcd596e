<!-- The files of an application that is not sent yet. -->
<script lang="ts">
  import { applyText as s } from '#messages';
  import { freshId } from '../../api/id.ts';
  import type { UploadOptions } from '../../shared/api/documents.ts';
  import { fileRefusals } from '../../shared/cv/cvFile.ts';
  import DocumentList from '../../shared/documents/DocumentList.svelte';
  import type { ListedDocument } from '../../shared/documents/uploadQueue.svelte.ts';

  type Chosen = ListedDocument & { file: File };

  let documents = $state.raw<Chosen[]>([]);
  let list = $state<{ settled: () => Promise<void>; focus: () => Promise<void> }>();
  let isMissing = $state(false);

  // The files to send. None if the CV is missing, or if a refused file is still listed.
  export async function files(): Promise<File[]> {
    await list?.settled();
    return documents.some((one) => one.problem) ? [] : documents.map((one) => one.file);
  }

  export async function showProblem(): Promise<void> {
    isMissing = documents.length === 0;
    await list?.focus();
  }

  // Marks the files that the server could not read, and returns whether that was the error.
  export function markRefused(error: unknown): boolean {
    const reasons = fileRefusals(error, documents.length);
    if (!reasons) return false;

    documents = documents.map((one, n) => ({ ...one, problem: reasons[n] }));
    return true;
  }

  function upload(file: File, { replaces }: UploadOptions): void {
    const added = { id: freshId(), file, file_name: file.name, bytes: file.size };
    documents = replaces
      ? documents.map((one) => (one.id === replaces ? added : one))
      : [...documents, added];
    isMissing = false;
  }

  function remove(item: Chosen): void {
    documents = documents.filter((one) => one !== item);
  }

  function useAsCv(item: Chosen): void {
    documents = [item, ...documents.filter((one) => one !== item)];
  }
</script>

<DocumentList bind:this={list} own {documents} {upload} {remove} {useAsCv} />
{#if isMissing}<p class="small" role="alert">{s.cvMissing}</p>{/if}

<style>
  p {
    color: var(--bad);
    font-weight: 530;
  }
</style>
