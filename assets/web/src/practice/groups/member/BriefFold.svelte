<!-- An assignment's note and job ad, where the member may have read them already. -->
<script lang="ts">
  import Disclosure from '../../../ui/Disclosure.svelte';
  import type { OwnAssignment } from './api.ts';
  import AssignmentBrief from './AssignmentBrief.svelte';
  import { briefText as s } from '#messages';

  let { assignment, open }: { assignment: OwnAssignment; open: boolean } = $props();
  let { note, ad } = $derived(assignment);
</script>

{#if note || ad}
  <Disclosure title={s.title({ hasAd: Boolean(ad) })} {open}>
    <AssignmentBrief {note} {ad} />
  </Disclosure>
{/if}
