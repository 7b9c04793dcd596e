<!-- What a deletion does to a hand-in and its comments, if the practice has any. -->
<script lang="ts">
  import { session } from '../../session.svelte.ts';
  import { Resource } from '../../ui/resource.svelte.ts';
  import { reviewApi } from '../api/review.ts';
  import { deletionText } from '#messages';

  let { interviewId, of }: { interviewId: string; of: 'practice' | 'attempt' } = $props();
  const coaching = new Resource(() => reviewApi.coaching(interviewId));
</script>

{#if coaching.value}
  {#if coaching.value.hand_in}<p>{deletionText[of].handedIn}</p>{/if}
  {#if coaching.value.comments.length > 0}<p>{deletionText[of].comments}</p>{/if}
{:else if session.me?.has_groups}
  <p>{deletionText.ifHandedIn}</p>
{/if}
