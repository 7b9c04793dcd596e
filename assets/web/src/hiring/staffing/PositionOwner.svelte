<!-- Names a position's owner, and opens the dialog that changes them. -->
<script lang="ts">
  import ChevronDown from '@lucide/svelte/icons/chevron-down';
  import type { Position } from '../../api/hiring.ts';
  import { type Ownership, staffing } from '../../shared/api/staffing.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { go } from '../../router.svelte.ts';
  import { staffingText } from '#messages';
  import Badge from '../../ui/Badge.svelte';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { toast } from '../../ui/toast.svelte.ts';

  let { position, ondone }: { position: Position; ondone: () => Promise<void> } = $props();
  const s = staffingText.owner;
  const ownership = new Resource(() => staffing.owner(position.id));
  let isOpen = $state(false);
  let name = $derived(
    ownership.value ? ownership.value.owner?.display_name : position.names[position.owner],
  );

  async function changed(now: Ownership): Promise<void> {
    isOpen = false;
    ownership.value = now;
    if (now.has_access) await ondone();
    else go('/positions');
    toast.show(s.changed({ name: now.owner?.display_name ?? '' }));
  }
</script>

<button type="button" class="small soft" aria-haspopup="dialog" onclick={() => (isOpen = true)}>
  {#if name}{s.named({ name })}{:else}<Badge tone="warn">{s.none}</Badge>{/if}
  <ChevronDown />
</button>
{#if isOpen}
  <Lazy quiet load={() => import('./OwnerDialog.svelte')}>
    {#snippet children(OwnerDialog)}
      <OwnerDialog
        {position}
        ownership={ownership.value}
        ondone={changed}
        onclose={() => (isOpen = false)}
      />
    {/snippet}
  </Lazy>
{/if}

<style>
  button {
    display: flex;
    align-items: center;
    gap: var(--s1);
    min-height: 1.5rem;
    padding: 0;
    border: 0;
    background: none;
    text-align: start;
    overflow-wrap: anywhere;
    cursor: pointer;
  }
  button:hover {
    color: var(--ink);
  }
  @media (pointer: coarse) {
    button {
      min-height: var(--target);
    }
  }
</style>
