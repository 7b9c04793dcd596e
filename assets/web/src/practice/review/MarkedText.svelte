<!-- An answer with numbered key points, underlines for doubt and advice, and warnings in red. -->
<script lang="ts">
  import { adviceText, reviewText as s } from '#messages';
  import { type Highlight, type Segment, segments } from './marks.ts';

  interface Props {
    text: string;
    marks?: readonly Highlight[];
    // The number of the key point whose words stand out.
    active?: number | null;
  }
  let { text, marks = [], active = null }: Props = $props();
</script>

{#snippet numbers(points: number[], isUnsure: boolean)}
  {#if points.length > 0}
    {@const name = ` ${isUnsure ? s.unsureNumber : s.pointNumber} `}
    <sup class:unsure={isUnsure}><span class="hidden-text">{name}</span>{points.join(',')}</sup>
  {/if}
{/snippet}

{#snippet marked(part: Segment)}
  <mark
    class={part.tone}
    class:unsure={part.isUnderlined}
    class:active={active !== null && part.within.includes(active)}
  >
    {part.text}
  </mark>{@render numbers(part.points, false)}{@render numbers(
    part.unsure,
    true,
  )}{#if part.endsWarning}
    <span class="hidden-text">({s.warning})</span>
  {:else if part.endsAdvice}
    <span class="hidden-text">({adviceText.advised})</span>
  {/if}
{/snippet}

<p>
  {#each segments(text, marks) as part (part.from)}
    {#if part.tone === 'plain' && !part.isUnderlined}{part.text}{:else}{@render marked(part)}{/if}
  {/each}
</p>

<style>
  p {
    position: relative;
    font-size: 1rem;
    line-height: 1.7;
    white-space: pre-line;
    overflow-wrap: anywhere;
  }
  mark {
    padding-block: 2px;
    border-radius: 3px;
    background: var(--accent-soft);
    color: inherit;
  }
  .plain {
    background: none;
  }
  mark.unsure {
    text-decoration: underline dashed var(--info) 2px;
    text-decoration-skip-ink: none;
    text-underline-offset: 0.35em;
  }
  .active {
    background: color-mix(in srgb, var(--accent) 24%, var(--paper));
  }
  .active.unsure {
    background: color-mix(in srgb, var(--info) 24%, var(--paper));
  }
  mark.advised {
    background: none;
    text-decoration: underline wavy var(--warn) 1px;
    text-decoration-skip-ink: none;
    text-underline-offset: 0.3em;
  }
  mark.warning {
    background: var(--bad-soft);
    text-decoration: underline wavy var(--bad) 1px;
    text-underline-offset: 0.3em;
  }
  sup {
    padding-inline: 2px;
    color: var(--accent);
    font-size: 0.6875rem;
    font-weight: 650;
    line-height: 0;
  }
  sup.unsure {
    color: var(--info);
  }
</style>
