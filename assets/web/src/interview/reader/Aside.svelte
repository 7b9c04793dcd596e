<!-- A note or a question's code, between the turns of the conversation. -->
<script lang="ts">
  import Pencil from '@lucide/svelte/icons/pencil';
  import type { Id } from '../../api/types.ts';
  import Lazy from '../../ui/Lazy.svelte';
  import { session } from '../../session.svelte.ts';
  import { readerText as s } from '#messages';
  import Marked from './Marked.svelte';
  import type { Mark } from './marks.ts';
  import type { Block } from './sections.ts';
  import type { Source } from './source.svelte.ts';

  interface Props {
    block: Block;
    source: Source;
    // Of its section.
    title: string;
    marks: readonly Mark[];
    isPrinting: boolean;
    nameOf: (person: Id | null) => string;
  }
  let { block, source, title, marks, isPrinting, nameOf }: Props = $props();
  let { kind, by, text, questionId } = $derived(block);
  let code = $derived(source.extras.value?.code.find((one) => one.question_id === questionId));
  let author = $derived(by === session.me?.id ? s.ownNote : s.noteBy({ name: nameOf(by) }));
</script>

<div>
  {#if kind !== 'code'}
    <p>
      <Pencil />
      <span>
        <span class="soft">{kind === 'unsent' ? s.unsentNote : author}</span>
        <bdi><Marked {text} {marks} /></bdi>
      </span>
    </p>
  {:else if code && marks.length === 0 && !isPrinting}
    <Lazy load={() => import('../../realtime/pad/CodeOfQuestion.svelte')}>
      {#snippet children(CodeOfQuestion)}
        <CodeOfQuestion interviewId={source.id} {code} {title} {nameOf} />
      {/snippet}
    </Lazy>
  {:else}
    <!-- The editor shows no search matches, and would load too late for a printout. -->
    <pre><Marked {text} {marks} /></pre>
  {/if}
</div>

<style>
  div {
    margin-block-start: 0.875rem;
  }
  p,
  pre {
    max-width: none;
    margin: 0;
    padding: var(--s2) var(--s3);
    border-radius: var(--round);
    background: var(--sunken);
    overflow-wrap: anywhere;
  }
  p {
    display: flex;
    gap: var(--s2);
  }
  p > :global(svg) {
    margin-block-start: 0.1875rem;
    color: var(--ink-soft);
  }
  pre {
    font-family: var(--mono);
  }
  pre,
  bdi {
    white-space: pre-wrap;
  }
</style>
