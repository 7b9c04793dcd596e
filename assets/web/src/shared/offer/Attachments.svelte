<!-- The files to attach to a letter: new ones, and the chosen ones of the letter that it replaces. -->
<script lang="ts">
  import Paperclip from '@lucide/svelte/icons/paperclip';
  import X from '@lucide/svelte/icons/x';
  import { documentListText, offerText as s } from '#messages';
  import Button from '../../ui/Button.svelte';
  import Checkbox from '../../ui/Checkbox.svelte';
  import DropZone from '../../ui/DropZone.svelte';
  import type { OfferLetter } from '../api/offers.ts';
  import { CV_TYPES } from '../cv/cvFile.ts';
  import { fileSize } from '../documents/uploadQueue.svelte.ts';

  type EarlierFile = OfferLetter['files'][number];
  interface Props {
    files: File[];
    // The files of the last letter, and those of them to attach again.
    earlier: EarlierFile[];
    kept: EarlierFile[];
  }
  let { files = $bindable(), earlier, kept = $bindable() }: Props = $props();
  // The server's limits.
  const FILES_MAX = 5;
  const BYTES_MAX = 10 << 20;
  let problems = $state.raw<string[]>([]);
  let root = $state<HTMLElement>();
  let listed = $derived([
    ...files.map(({ name, size }) => ({ name, size })),
    ...kept.map(({ file_name, bytes }) => ({ name: file_name, size: bytes })),
  ]);
  let offered = $derived(
    earlier.filter((one) => !files.some(({ name }) => name === one.file_name)),
  );
  // Files that were kept without being asked for give way to a new one.
  let hasChosen = false;

  function drop(name: string): void {
    files = files.filter((one) => one.name !== name);
    kept = kept.filter((one) => one.file_name !== name);
  }
  // A corrected file takes the place of the one with its name.
  function add(chosen: File[]): void {
    problems = [];
    if (!hasChosen) kept = [];
    for (const file of chosen) {
      const others = listed.filter(({ name }) => name !== file.name);
      const bytes = others.reduce((sum, { size }) => sum + size, file.size);
      if (others.length >= FILES_MAX || bytes > BYTES_MAX) {
        const reason = s.attachLimit;
        problems = [...problems, documentListText.notAdded({ name: file.name, reason })];
        continue;
      }

      drop(file.name);
      files = [...files, file];
    }
  }
  function keep(file: EarlierFile, isKept: boolean): void {
    hasChosen = true;
    kept = earlier.filter((one) => (one === file ? isKept : kept.includes(one)));
  }
  function remove(name: string): void {
    drop(name);
    problems = [];
    root?.querySelector('input')?.focus();
  }
</script>

<div class="stack tight" role="group" aria-label={s.attachments} bind:this={root}>
  <DropZone label={s.attach} about={s.attachLimit} accept={CV_TYPES} onfiles={add} />
  {#each problems as problem, n (n)}<p class="small problem" role="alert">{problem}</p>{/each}
  {#each files as { name, size }, n (n)}
    <div class="file">
      <Paperclip />
      <p>
        <bdi>{name}</bdi>
        <span class="small soft">{fileSize(size)}</span>
      </p>
      <Button
        variant="quiet"
        aria-label={documentListText.removeFile({ name })}
        onclick={() => remove(name)}
      >
        <X />
      </Button>
    </div>
  {/each}
  {#each offered as file (file.id)}
    <Checkbox
      label={s.attachAgain({ name: file.file_name })}
      bind:checked={() => kept.includes(file), (isKept) => keep(file, isKept)}
    />
  {/each}
</div>

<style>
  .stack {
    overflow-wrap: anywhere;
  }
  .file {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr) auto;
    align-items: center;
    gap: var(--s2);
  }
  .problem {
    color: var(--bad);
  }
</style>
