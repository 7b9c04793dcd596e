<!-- What a deletion does to a hand-in and its comments, if the practice has any. -->
<script lang="ts">
  import { session } from '../../session.svelte.ts';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { reviewApi } from '../api/review.ts';
  import { handInDeletionText as s } from '#messages';

  let { interviewId, of }: { interviewId: string; of: 'practice' | 'attempt' } = $props();
  const coaching = new Resource(() => reviewApi.coaching(interviewId));
</script>

{#if coaching.value}
  {#if coaching.value.hand_in}<p>{s[of].handedIn}</p>
    <p>{s.receipt}</p>{/if}
  {#if coaching.value.comments.length > 0}<p>{s[of].comments}</p>{/if}
{:else if session.me?.has_groups}
  <p>{s.ifHandedIn}</p>
{/if}
