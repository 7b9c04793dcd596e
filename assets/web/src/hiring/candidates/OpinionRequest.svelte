<!-- A colleague's open question to the viewer, with yes and no as one click each. -->
<script lang="ts">
  import { saying } from '../../api/client.ts';
  import Notice from '../../parts/Notice.svelte';
  import { session } from '../../session.svelte.ts';
  import { type Candidate, candidates } from '../../shared/api/candidates.ts';
  import type { PipelineRow } from '../../shared/api/pipeline.ts';
  import Button from '../../ui/Button.svelte';
  import { toast } from '../../ui/toast.svelte.ts';
  import { candidateText } from '#messages';

  interface Props {
    candidate: Candidate;
    row: PipelineRow;
    onsaved: (saved: Candidate) => void;
  }
  let { candidate, row, onsaved }: Props = $props();
  const s = candidateText.comments;
  let busy = $state(false);
  let problem = $state('');
  let root = $state<HTMLElement>();

  // The newest comment that asks the viewer, unless their yes or no is newer.
  let question = $derived.by(() => {
    const { me } = session;
    if (!me) return undefined;
    const newest = candidate.comments
      .filter((one) => one.position_id === candidate.position_id)
      .find((one) => (one.by === me.id ? one.opinion : one.mentions.includes(me.display_name)));
    // Names are not unique, so the row or a reply has to confirm who was meant.
    const isMeant =
      row.opinions.some((one) => one.person_id === me.id) ||
      candidate.comments.some((one) => one.by === me.id);
    return isMeant && newest?.by !== me.id ? newest : undefined;
  });

  async function reply(opinion: 'yes' | 'no'): Promise<void> {
    const { id, position_id } = candidate;
    [busy, problem] = [true, ''];
    try {
      const saved = await candidates.comment(id, { text: '', position_id, opinion });
      root?.closest<HTMLElement>('[tabindex]')?.focus({ preventScroll: true });
      onsaved(saved);
      toast.show(s.replied({ opinion: s.opinions[opinion] }));
    } catch (error) {
      problem = saying(error);
    }
    busy = false;
  }
</script>

{#if question}
  <div class="request stack tight no-print" bind:this={root}>
    <div>
      <strong>{s.asksYou({ name: question.display_name })}</strong>
      <p dir="auto">{question.text}</p>
    </div>
    <div class="row">
      <Button {busy} onclick={() => reply('yes')}>{s.opinions.yes}</Button>
      <Button {busy} onclick={() => reply('no')}>{s.opinions.no}</Button>
    </div>
    {#if problem}<Notice kind="bad" text={problem} />{/if}
  </div>
{/if}

<style>
  .request {
    padding: var(--s3);
    border-radius: var(--round);
    background: var(--info-soft);
  }
  .row {
    gap: var(--s2);
  }
  p {
    white-space: pre-wrap;
  }
  strong {
    font-weight: 560;
  }
</style>
