<!-- Makes the whole window a target for files and folders, except where a field takes them. -->
<script lang="ts">
  import Upload from '@lucide/svelte/icons/upload';
  import { saying } from '../../api/client.ts';
  import { droppedFiles } from '../applications/droppedFiles.ts';
  import { boardText } from '#messages';

  interface Props {
    onfiles: (files: File[]) => void;
    onproblem: (problem: string) => void;
  }
  let { onfiles, onproblem }: Props = $props();
  let dragging = $state(false);

  function accepts({ dataTransfer, target }: DragEvent): boolean {
    const isField = target instanceof HTMLInputElement && target.type === 'file';
    if (isField || document.querySelector('dialog[open]')) return false;
    return dataTransfer?.types.includes('Files') ?? false;
  }
  function hover(event: DragEvent): void {
    dragging = accepts(event);
    if (dragging) event.preventDefault();
  }
  function leave(event: DragEvent): void {
    if (!event.relatedTarget) dragging = false;
  }
  function drop(event: DragEvent): void {
    dragging = false;
    if (!accepts(event)) return;
    event.preventDefault();
    droppedFiles(event).then(onfiles, (error: unknown) => onproblem(saying(error)));
  }
</script>

<svelte:window ondragover={hover} ondragleave={leave} ondrop={drop} />

{#if dragging}
  <div>
    <Upload />
    <strong>{boardText.position.drop}</strong>
    <p class="soft">{boardText.position.dropAbout}</p>
  </div>
{/if}

<style>
  div {
    --icon: 2rem;
    position: fixed;
    inset-block: 0;
    inset-inline: var(--side-taken) var(--panel, 0);
    z-index: 25;
    display: grid;
    place-content: center;
    justify-items: center;
    gap: var(--s2);
    margin: var(--s3);
    border: 2px dashed var(--accent);
    border-radius: var(--round-big);
    background: var(--accent-soft);
    font-size: var(--lead);
    text-align: center;
    opacity: 0.96;
    pointer-events: none;
  }
</style>
