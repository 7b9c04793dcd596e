<!-- Statements that do not fit together, side by side. -->
<script lang="ts">
  import type { Conflict, Quote } from '../api/types.ts';
  import { reportText } from '#messages';
  import { lookUp, plain } from '../lib/names.ts';
  import { ruleName } from '../shared/scores/ruleName.ts';
  import { capitalised } from '../formats.ts';

  interface Props {
    conflicts: readonly Conflict[];
    // Where the answers behind both sides are read, for lists over several interviews.
    links?: (conflict: Conflict) => readonly [string | null, string | null];
  }
  let { conflicts, links }: Props = $props();

  function source(quote: Quote): string {
    return lookUp(reportText.report.sources, quote.source) ?? plain(quote.source);
  }
</script>

<ul class="stack">
  {#each conflicts as conflict, i (i)}
    <li class="keep">
      <div class="pair">
        {#each [conflict.a, conflict.b] as quote, side (side)}
          {const link = $derived(links?.(conflict)[side])}
          <figure>
            <figcaption class="eyebrow">
              {#if link}<a href={link}>{reportText.report.sourceLinked}</a>{:else}{source(quote)}{/if}
            </figcaption>
            <blockquote>{quote.text}</blockquote>
          </figure>
        {/each}
      </div>
      <p class="small soft">
        {capitalised(ruleName(conflict.rule))} · {reportText.report.severity[conflict.severity] ??
          conflict.severity}{#if conflict.state && conflict.state !== 'open'}{' · '}{reportText.report
            .conflictStates[conflict.state]}{/if}
      </p>
      {#if conflict.probe && (conflict.state ?? 'open') === 'open'}
        <p class="small"><span class="soft">{reportText.report.probe}</span> {conflict.probe}</p>
      {/if}
    </li>
  {/each}
</ul>

<style>
  .pair {
    display: grid;
    grid-template-columns: repeat(auto-fit, minmax(min(100%, 14rem), 1fr));
    gap: var(--s3);
    margin-block-end: 0.375rem;
  }
  figure {
    padding: 0.75rem 1rem;
    border-inline-start: 3px solid var(--warn);
    border-radius: 0 0.5rem 0.5rem 0;
    background: var(--warn-soft);
  }
  blockquote::before {
    content: '“';
  }
  blockquote::after {
    content: '”';
  }
</style>
