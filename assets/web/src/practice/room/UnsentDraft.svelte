<!-- A draft whose question was closed without it, to use, copy or discard. -->
<script lang="ts">
  import CopyText from '../../parts/CopyText.svelte';
  import { mainAnswer } from '../../room/fold.ts';
  import Button from '../../ui/Button.svelte';
  import DiscardButton from '../../ui/DiscardButton.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { practiceText } from '#messages';
  import type { Flow } from './flow.svelte.ts';
  import type { Unsent, UnsentDrafts } from './unsent.svelte.ts';

  interface Props {
    flow: Flow;
    drafts: UnsentDrafts;
    draft: Unsent;
    over: boolean;
  }
  let { flow, drafts, draft, over }: Props = $props();
  const s = practiceText.unsent;

  let canRetry = $derived.by(() => {
    const { view, reviewing } = flow.room;
    if (over || flow.step !== 'feedback' || !reviewing) return false;
    return mainAnswer(view, reviewing).question_id === draft.question.question_id;
  });

  async function use(used: Unsent): Promise<void> {
    if (await flow.retry(used.text)) drafts.remove(used);
  }

  function discard(discarded: Unsent): void {
    // The page of a finished practice is left at once, so there is nowhere to return the draft to.
    toast.show(s.discarded, over ? undefined : () => Promise.resolve(drafts.restore(discarded)));
    drafts.remove(discarded);
    document.querySelector<HTMLElement>('#feedback, #question')?.focus();
  }
</script>

<aside class="stack tight" aria-label={s.label}>
  <p role="alert">
    {s[draft.reason]}
    {#if !canRetry}<q class="soft">{draft.question.text}</q>{/if}
  </p>
  <CopyText label={s.label} value={draft.text} rows={3}>
    {#if canRetry}<Button busy={flow.busy} onclick={() => use(draft)}>{s.use}</Button>{/if}
    {#if over}
      <DiscardButton variant="quiet" label={s.discard} ondiscard={() => discard(draft)} />
    {:else}
      <Button variant="quiet" onclick={() => discard(draft)}>{s.discard}</Button>
    {/if}
  </CopyText>
</aside>

<style>
  aside {
    width: 100%;
    max-width: var(--column);
    margin: var(--s4) auto 0;
    padding: var(--s3) var(--s4);
    border-radius: var(--round-big);
    background: var(--warn-soft);
    font-size: 0.875rem;
  }
  p {
    max-width: none;
  }
  q {
    display: block;
  }
</style>
