<!-- Sends the last typing once the interview is over, and shows any code that the server lacks. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import type { Id } from '../../api/types.ts';
  import CopyText from '../../parts/CopyText.svelte';
  import Notice from '../../parts/Notice.svelte';
  import { padText, t } from '#messages';
  import Button from '../../ui/Button.svelte';
  import DiscardButton from '../../ui/DiscardButton.svelte';
  import { UnsavedOutbox } from './unsaved.svelte.ts';

  let { interviewId, isOver }: { interviewId: Id; isOver: boolean } = $props();
  const outbox = untrack(() => UnsavedOutbox.of(interviewId));
  const text = padText.unsaved;

  $effect(() => {
    if (isOver) untrack(() => outbox.addLastTyping());
  });
</script>

<svelte:window onbeforeunload={(event) => outbox.waiting.length > 0 && event.preventDefault()} />

{#if outbox.problem && outbox.waiting.length > 0}
  <Notice kind="bad" text={text.failed({ reason: outbox.problem })}>
    <Button onclick={() => outbox.send()}>{t.retry}</Button>
  </Notice>
  <details>
    <summary>{text.title}</summary>
    {#each outbox.waiting as one (one.base_version)}
      <CopyText label={padText.ownEditor} value={one.text} rows={4}>
        <DiscardButton
          variant="quiet"
          label={text.discard}
          ondiscard={() => outbox.drop((other) => other === one)}
        />
      </CopyText>
    {/each}
  </details>
{/if}

<style>
  summary {
    padding-block: 0.375rem;
  }
</style>
