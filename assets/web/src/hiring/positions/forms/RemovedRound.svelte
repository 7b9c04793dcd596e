<!-- Says what saving will do to the candidates of a round that was removed from the form. -->
<script lang="ts">
  import { pipeline } from '../../../shared/api/pipeline.ts';
  import Notice from '../../../parts/Notice.svelte';
  import { roundText } from '#messages';
  import Loaded from '../../../ui/Loaded.svelte';
  import { Resource } from '../../../ui/resource.svelte.ts';

  let { position, round }: { position: string; round: { id: string; title: string } } = $props();
  const resource = new Resource(() =>
    pipeline.page(position, { group: 'active', round: round.id, limit: '1' }),
  );
</script>

<Loaded {resource}>
  {#snippet children({ total })}
    {#if total > 0}<Notice
        kind="warn"
        text={roundText.removed({ round: round.title, n: total })}
      />{/if}
  {/snippet}
</Loaded>
