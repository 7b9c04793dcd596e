<!-- What the former system counted in a practice that came over from it: its figures under its names. -->
<script lang="ts">
  import type { Report } from '../api/types.ts';
  import { whole } from '../formats.ts';
  import { reportText } from '#messages';
  import { signalName } from '../shared/scores/signalName.ts';

  interface Props {
    report: Report;
  }
  let { report }: Props = $props();
  const shown = (value: number | null): string =>
    value === null ? reportText.report.notKept : whole(value);
</script>

{#snippet figures(of: Readonly<Record<string, number | null>>)}
  <dl>
    {#each Object.entries(of) as [name, value] (name)}
      <div>
        <dt class="eyebrow">{signalName(name)}</dt>
        <dd class="number">{shown(value)}</dd>
      </div>
    {/each}
  </dl>
{/snippet}

<section class="stack" aria-labelledby="former">
  <h2 id="former">{reportText.report.former}</h2>
  {@render figures(report.summary)}
</section>

{#if report.timeline.length > 0}
  <section class="stack" aria-labelledby="asked">
    <h2 id="asked">{reportText.report.formerQuestions}</h2>
    <ol class="stack">
      {#each report.timeline as item, i (i)}
        <li class="stack tight keep">
          <h3>{item.label || reportText.report.questionN({ n: i + 1 })}</h3>
          {@render figures(item.figures ?? {})}
        </li>
      {/each}
    </ol>
  </section>
{/if}

<style>
  dl {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(min(100%, 8rem), 1fr));
    gap: var(--s4);
  }
  h3 {
    max-width: 60ch;
    overflow-wrap: anywhere;
  }
</style>
