<!-- The words of the ad, the CV or the person's own note that a next step builds on. -->
<script lang="ts">
  import type { ReviewedAnswer } from '../api/review.ts';
  import { adviceText as s, t } from '#messages';

  let { next }: { next: ReviewedAnswer['feedback']['next'] } = $props();
</script>

{#if next.quotes?.length}
  <dl class="stack tight" data-quotes>
    {#each next.quotes as { source, text }, index (index)}
      <div>
        <dt class="eyebrow">{s.quotes[source]}</dt>
        <dd>{t.quoted({ text })}</dd>
      </div>
    {/each}
  </dl>
{/if}

<style>
  dl {
    margin: var(--s2) 0 0;
    padding-block-start: var(--s3);
    border-block-start: 1px solid var(--edge-soft);
    font-size: 0.9375rem;
    overflow-wrap: anywhere;
  }
  dd {
    margin: 0;
  }
</style>
