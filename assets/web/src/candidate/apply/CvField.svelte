<!-- Chooses an applicant's CV, and then shows its name. -->
<script lang="ts">
  import FileText from '@lucide/svelte/icons/file-text';
  import X from '@lucide/svelte/icons/x';
  import { tick } from 'svelte';
  import { applyText as s, cvFileText } from '#messages';
  import Button from '../../ui/Button.svelte';
  import DropZone from '../../ui/DropZone.svelte';
  import { CV_TYPES, fileProblem, withinLimit } from '../../shared/cv/cvFile.ts';

  let { file = $bindable() }: { file: File | null } = $props();
  let problem = $state('');
  let element = $state<HTMLElement>();

  // Clears the field, and says why.
  export function refuse(reason: string): Promise<void> {
    return show(null, reason);
  }
  async function choose(chosen: File): Promise<void> {
    const fitted = await withinLimit(chosen);
    await show(fitted, fileProblem(fitted));
  }
  async function show(chosen: File | null, reason = ''): Promise<void> {
    file = reason ? null : chosen;
    problem = reason;
    await tick();
    element?.querySelector<HTMLElement>('input, button')?.focus();
  }
</script>

<div class="stack tight" bind:this={element}>
  {#if file}
    <div class="chosen">
      <FileText />
      <span>{file.name}</span>
      <Button
        variant="quiet"
        aria-label={s.removeCv({ name: file.name })}
        onclick={() => show(null)}
      >
        <X />
      </Button>
    </div>
  {:else}
    <DropZone label={s.addCv} about={cvFileText.formats} accept={CV_TYPES} onfile={choose} />
  {/if}
  {#if problem}<p class="small" role="alert">{problem}</p>{/if}
</div>

<style>
  .chosen {
    display: flex;
    align-items: center;
    gap: var(--s2);
    padding-block: var(--s1);
    padding-inline: var(--s4) var(--s1);
    border-radius: var(--round-big);
    background: var(--accent-soft);
  }
  span {
    flex: 1;
    font-weight: 530;
  }
  p {
    color: var(--bad);
    font-weight: 530;
  }
</style>
