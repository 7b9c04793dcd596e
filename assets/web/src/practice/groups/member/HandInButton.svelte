<!-- Opens the hand-in dialog, which loads on demand. -->
<script lang="ts">
  import Button from '../../../ui/Button.svelte';
  import Lazy from '../../../ui/Lazy.svelte';
  import type { OwnAssignment } from './api.ts';
  import { memberText as s } from '#messages';

  interface Props {
    assignment: OwnAssignment;
    variant: 'primary' | 'plain';
    describedBy?: string;
    ondone: () => void;
  }
  let { assignment, variant, describedBy, ondone }: Props = $props();
  let isOpen = $state(false);
</script>

<Button {variant} aria-describedby={describedBy} onclick={() => (isOpen = true)}>
  {s.steps.handIn}
</Button>
{#if isOpen}
  <Lazy quiet load={() => import('./HandInDialog.svelte')}>
    {#snippet children(Dialog)}
      <Dialog {assignment} {ondone} onclose={() => (isOpen = false)} />
    {/snippet}
  </Lazy>
{/if}
