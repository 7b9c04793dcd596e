<!-- Loads a coach's note, job ad and earlier comments, only for people in a group. -->
<script lang="ts">
  import { session } from '../../session.svelte.ts';
  import Lazy from '../../ui/Lazy.svelte';

  let { interview, question }: { interview: string; question?: string } = $props();
</script>

{#if session.me?.has_groups}
  <Lazy quiet load={() => import('../groups/member/RoomCoaching.svelte')}>
    {#snippet children(Comments)}<Comments {interview} {question} />{/snippet}
  </Lazy>
{/if}
